/** Requests that are drafted from OpenAPI files and Postman collections. */
import { grammar } from './grammar'

const some = (names: string[], more: number): string => grammar.and(more > 0 ? [...names, `${more} more`] : names)

export const importers = {
  problems: {
    notJson: (file: string, reason: string) => `${file} is not valid JSON: ${reason}`,
    openApiVersion: (file: string, version: string) =>
      `${file} has version ${version} of OpenAPI. Faultline reads Swagger 2.0 and OpenAPI 3.`,
    notSwagger: (file: string, reason: string) => `${file} is not a valid Swagger 2.0 file: ${reason}`,
    oldCollection: (file: string) => `${file} is a Postman collection in format 1. Export it again as Collection v2.1.`,
    onlyEnvironment: (file: string) => `${file} is a Postman environment. Name its collection too.`,
    tooDeep: (file: string, levels: number) => `The folders in ${file} are nested more than ${levels} levels deep.`,
    endless: (file: string) =>
      `The variables in ${file} expand to too much text. Check for ones that contain each other.`,
    noRequests: (file: string) => `${file} has no requests that can be drafted.`,
  },
  leftOut: {
    server: (host: string) => `The server ${host} is not on this computer, so it was not made the target of the load.`,
    unknownServer: (variables: string[]) =>
      `The server's address depends on ${grammar.and(variables)}, for which there is no value. The paths may lack a prefix such as /api. Add the Postman environment file too.`,
    deprecated: (names: string[], more: number) => `Left out as deprecated: ${some(names, more)}.`,
    disabled: (names: string[], more: number) => `Left out as disabled: ${some(names, more)}.`,
    upload: (names: string[], more: number) => `Uploads of files were left out: ${some(names, more)}.`,
    otherBody: (names: string[], more: number) =>
      `Requests with a body of XML or YAML and no example were left out: ${some(names, more)}.`,
    otherMethod: (names: string[], more: number) =>
      `Requests with a method that Faultline can't send were left out: ${some(names, more)}.`,
    otherHost: (names: string[], more: number) => `Requests to other hosts were left out: ${some(names, more)}.`,
    unknownHost: (names: string[], more: number) =>
      `Requests whose server depends on a variable without a value were left out: ${some(names, more)}.`,
    unread: (count: number, limit: number) =>
      `Only the first ${limit} requests of the file were read, and ${count} were not.`,
    references: (names: string[], more: number) =>
      `These references were not followed, because they are URLs or could not be read: ${some(names, more)}.`,
    dynamic: (names: string[], more: number) => `Replaced ${some(names, more)} with a counter or a sample value.`,
    scripts: 'Scripts were read, not run. Of their checks, only those of the status were copied.',
  },
  doubts: {
    address:
      'Write the address of the service that gets the load, such as http://localhost:8080, or replace `at` with `run`.',
    target: 'Some requests name no server on this computer, so they go to this service. Check their `to`.',
    otherAuth: (kind: string) => `The authentication "${kind}" was not copied. Add the credentials by hand.`,
    guessedField: (field: string) => `The file doesn't describe the answer. Check that it has the field ${field}.`,
    firstOfList: (name: string) =>
      `\${${name}} comes from the first item of the answer, so the list must not be empty.`,
    fixedParameter: (name: string) =>
      `No operation was found that gives {${name}}, so the path has a sample. Write a value that exists, or \`keep\` one.`,
    notHeader: (name: string) => `"${name}" is not a valid name of a header or a cookie, and was left out.`,
    unknownBody: "The file doesn't describe the body. Write it by hand.",
    cutBody: 'The schema is very large or contains itself, so a part of the body is missing.',
    sampleSecret: (field: string) =>
      `The value of ${field} is made up. Write \${env.NAME} for a real one, or \`keep\` it.`,
    newAccount: 'Each run logs in with a new account. If some requests need more rights, write other credentials here.',
    pattern: (field: string) => `The value of ${field} is made up, and may not match its pattern.`,
    notUnique: (field: string) =>
      `If ${field} must be unique, add \${counter} in a way that its pattern and length allow.`,
    sameAccount:
      'It creates the same account each time, so only the first one may succeed. Use `${counter}` in the name.',
    graphqlVariables: 'The GraphQL variables are not valid JSON, and were left out.',
    computed: (variable: string) => `A script computes {{${variable}}}, and scripts are not run. Check this value.`,
    script: 'Its script sends or changes requests, or could not be read. That was not copied.',
  },
}
