name: fallacies
description: Check TypeScript and JavaScript for missing timeouts, unsafe retries and other faults of distributed systems.

inputs:
  working-directory:
    description: The directory to run in.
    default: .
  paths:
    description: Files, directories or globs to report on, one on each line. Empty for the whole repository.
    default: ''
  preset:
    description: recommended, strict or all. Empty for the preset of the settings file.
    default: ''
  fail-on:
    description: The lowest severity that fails the step (critical, high, medium, low), or never.
    default: medium
  fail-on-empty:
    description: Whether to fail even if the given paths hold only front-end code or tests. A repository without server code fails anyway.
    default: 'false'
  changed:
    description: A git ref, or auto to take the base from the event. Needs a checkout with fetch-depth 0. Annotate and fail only for findings that involve a file changed since then.
    default: ''
  new-since:
    description: A git ref, or auto to take the base from the event. Needs a checkout with fetch-depth 0. Annotate and fail only for findings that the merge base with it does not have.
    default: ''
  show-risks:
    description: Whether to annotate and upload the open risks of design-review.yml too. With new-since, only those that the change adds or touches are annotated, and the job summary lists those that it closes. They never fail the step.
    default: 'false'
  show-places:
    description: Whether to add a notice for each open hotspot that the change adds to the design review. A hotspot is code for a person to judge, such as two writes without a transaction. Needs new-since. They never fail the step.
    default: 'false'
  upload-sarif:
    description: Whether to upload the findings to code scanning, which needs write access to security-events.
    default: 'false'
  category:
    description: The code scanning category. Each upload for one commit needs its own.
    default: fallacies

runs:
  using: composite
  steps:
    # An installed package is built already; a checkout of this repository is not.
    - name: Build fallacies
      shell: bash
      run: |
        cd "$GITHUB_ACTION_PATH"
        if [ ! -f dist/cli.js ]; then
          npm ci --include=dev --ignore-scripts --no-audit --no-fund
          npm run build:js
        fi

    # Inputs reach the script as variables, never as script text.
    - name: Check
      id: check
      shell: bash
      working-directory: ${{ inputs.working-directory }}
      env:
        INPUT_PATHS: ${{ inputs.paths }}
        INPUT_PRESET: ${{ inputs.preset }}
        INPUT_FAIL_ON: ${{ inputs.fail-on }}
        INPUT_FAIL_ON_EMPTY: ${{ inputs.fail-on-empty }}
        INPUT_CHANGED: ${{ inputs.changed }}
        INPUT_NEW_SINCE: ${{ inputs.new-since }}
        INPUT_SHOW_RISKS: ${{ inputs.show-risks }}
        INPUT_SHOW_PLACES: ${{ inputs.show-places }}
        INPUT_UPLOAD_SARIF: ${{ inputs.upload-sarif }}
        INPUT_CATEGORY: ${{ inputs.category }}
      run: |
        selection=(${INPUT_PRESET:+"--preset=$INPUT_PRESET"} --)
        if [ "$INPUT_FAIL_ON_EMPTY" = true ]; then
          selection=(--fail-on-empty "${selection[@]}")
        elif [ "$INPUT_FAIL_ON_EMPTY" != false ]; then
          echo "::error::fail-on-empty must be true or false"
          exit 2
        fi
        if [ "$INPUT_SHOW_RISKS" = true ]; then
          selection=(--show risks "${selection[@]}")
        elif [ "$INPUT_SHOW_RISKS" != false ]; then
          echo "::error::show-risks must be true or false"
          exit 2
        fi
        # "origin/" is what origin/ and github.base_ref give outside a pull request.
        resolve() {
          case "$1" in
            auto | origin/) node "$GITHUB_ACTION_PATH/dist/event-base.js" ;;
            *) printf '%s' "$1" ;;
          esac
        }
        INPUT_CHANGED=$(resolve "$INPUT_CHANGED")
        INPUT_NEW_SINCE=$(resolve "$INPUT_NEW_SINCE")
        places=
        if [ "$INPUT_SHOW_PLACES" = true ] && [ -n "$INPUT_NEW_SINCE" ]; then
          places=--show=places
        elif [ "$INPUT_SHOW_PLACES" = true ]; then
          echo "::notice::No hotspots are listed: show-places needs new-since, and a base to compare with."
        elif [ "$INPUT_SHOW_PLACES" != false ]; then
          echo "::error::show-places must be true or false"
          exit 2
        fi
        while read -r line; do
          if [ -n "$line" ]; then selection+=("$line"); fi
        done <<< "$INPUT_PATHS"
        check() { node "$GITHUB_ACTION_PATH/dist/cli.js" check "$@" "${selection[@]}"; }

        if [ "$INPUT_UPLOAD_SARIF" = true ]; then
          sarif="$RUNNER_TEMP/fallacies.sarif"
          # Never with --changed or --new-since: code scanning closes every alert that an upload leaves out.
          check --format sarif --output "$sarif" --fail-on never \
            --sarif-omit-suppressed --sarif-git-root --sarif-category "$INPUT_CATEGORY"
          if node -e 'process.exit(JSON.parse(fs.readFileSync(0)).runs[0].invocations[0].executionSuccessful ? 0 : 1)' < "$sarif"; then
            echo "sarif=$sarif" >> "$GITHUB_OUTPUT"
          else
            echo "::warning::Nothing is uploaded: some files or recorded risks could not be checked, and code scanning would close their alerts."
          fi
        elif [ "$INPUT_UPLOAD_SARIF" != false ]; then
          echo "::error::upload-sarif must be true or false"
          exit 2
        fi

        check --format github --fail-on "$INPUT_FAIL_ON" ${INPUT_CHANGED:+"--changed=$INPUT_CHANGED"} \
          ${INPUT_NEW_SINCE:+"--new-since=$INPUT_NEW_SINCE"} ${places:+"$places"} \
          ${GITHUB_STEP_SUMMARY:+"--summary-file=$GITHUB_STEP_SUMMARY"}

    - name: Upload to code scanning
      if: ${{ !cancelled() && steps.check.outputs.sarif != '' }}
      uses: github/codeql-action/upload-sarif@v4
      with:
        sarif_file: ${{ steps.check.outputs.sarif }}
        category: ${{ inputs.category }}
