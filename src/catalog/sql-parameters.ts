/** The options under which Sequelize's `query` takes the values of placeholders: a list, or an object for `$name` and `:name`. */
export const parameterOptions: readonly string[] = ['bind', 'replacements'];
