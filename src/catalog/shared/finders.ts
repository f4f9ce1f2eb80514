/** The usual names of reads that take a bare filter. */
export const finders = ['find', 'findOne', 'findOneOrFail', 'findAndCount', 'count', 'countDocuments', 'exists'] as const;
