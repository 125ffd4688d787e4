/** Lists in files, as people and spreadsheets save them. */
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { certificatesOf, rowsOf } from '../../../src-main/load/named/files'
import { folderWith } from './named-setup'

const rowsIn = (content: string | Buffer, used = ['u.email', 'u.name'], file = 'u.csv') =>
  rowsOf('u', { file: join(folderWith({ [file]: content }), file) }, used)

it.each<[string, string | Buffer]>([
  ['commas', 'email,name\na@x.test,"Öz, A"\nb@x.test,Bo'],
  ['a BOM, CRLF and blank lines', '\uFEFFemail,name\r\na@x.test,"Öz, A"\r\n\r\nb@x.test,Bo\r\n\r\n'],
  ['semicolons and empty cells', 'email;name;;\na@x.test;Öz, A;;\n;;;\nb@x.test;Bo;;\n'],
  ['tabs in UTF-16', Buffer.from('\uFEFFemail\tname\r\na@x.test\tÖz, A\r\nb@x.test\tBo\r\n', 'utf16le')],
  ['Windows-1252', Buffer.from('email;name\na@x.test;Öz, A\nb@x.test;Bo\n', 'latin1')],
  ["Excel's separator line", 'sep=;\r\nemail;name\r\na@x.test;Öz, A\r\nb@x.test;Bo\r\n'],
  ['a title, blanks and other spellings', 'Users, all\n\nNo, Name , E-Mail\n1, "Öz, A", a@x.test\n2, Bo , b@x.test\n'],
  ['quotes everywhere', '"email";"name"\n"a@x.test";"Öz, A"\n"b@x.test";"Bo"\n'],
  ['a repeated header', 'email,name\na@x.test,"Öz, A"\nemail,name\nb@x.test,Bo\n'],
])('a CSV file with %s has the same rows', (_name, content) => {
  expect(rowsIn(content)).toEqual([
    { 'u.email': 'a@x.test', 'u.name': 'Öz, A' },
    { 'u.email': 'b@x.test', 'u.name': 'Bo' },
  ])
})

it('cells keep their quotes, line ends and leading zeros', () => {
  expect(rowsIn('email,name\n007,"a ""b""\nc"\n5" disk,')).toEqual([
    { 'u.email': '007', 'u.name': 'a "b"\nc' },
    { 'u.email': '5" disk', 'u.name': '' },
  ])
})

it('a list without columns is the only column of a CSV file, or the lines of a text file', () => {
  const rows = [{ u: 'red, dark' }, { u: 'green' }]
  expect(rowsIn('colour\n"red, dark"\ngreen\n', ['u'])).toEqual(rows)
  expect(rowsIn('red, dark\r\n\r\ngreen\r\n', ['u'], 'u.txt')).toEqual(rows)
})

it.each([
  ['', 'has no values'],
  ['email,name\n', 'has no values'],
  ['mail;name\na;b', 'has no column "email". It has the columns "mail" and "name"'],
  ['a@x.test,Al\nb@x.test,Bo', 'has no column "email"'],
  ['email,name,name\na,b,c', 'two columns named "name"'],
  ['email,name\na,b\nc,Öz, A', /Line 3 of .* has 3 values for 2 columns/],
  ['email,name\na,b\ntotal: 1', /Line 3 of .* has 1 value for 2 columns/],
  ['email,name\na,"b\nc,d', 'a quotation mark in line 3 or before it'],
])('%j is refused with its cause', (content, cause) => {
  expect(() => rowsIn(content)).toThrow(cause)
})

it('a file that is missing or of another kind is named', () => {
  const home = folderWith({ 'key.pem': 'no certificate' })
  expect(() => rowsOf('u', { file: join(home, 'u.csv') }, ['u'])).toThrow(/u\.csv \(lists\.u\): ENOENT/)
  expect(() => rowsIn('PK', ['u'], 'u.xlsx')).toThrow('Save it as CSV')
  expect(() => rowsIn('a,b\n1,2', ['u'])).toThrow('Name one, such as ${u.a}')
  expect(() => certificatesOf(join(home, 'key.pem'))).toThrow('contains no certificate')
})
