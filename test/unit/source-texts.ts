/** Finds the English texts in the sources, so that tests can compare them with their translations. */
import { readdirSync, readFileSync } from 'node:fs'
import ts from 'typescript'
import { inRoot } from '../../src-main/setup/places.mjs'

export interface SourceText {
  /** file and line */
  place: string
  /** with ‹1› for the first value, ‹2› for the second */
  text: string
  /**
   * whether it is never shown alone: part of a sentence, a name in a type, the name of a property, or in the English
   * catalogue
   */
  isPart: boolean
}

/** More combinations of alternatives are left out. */
const MAX_ALTERNATIVES = 64
const VALUE = '\0'

/** Methods whose arguments are compared or replaced, and never shown. */
const COMPARING =
  /(?<!^this)\.(?:includes|startsWith|endsWith|indexOf|split|replace|replaceAll|matches|closest|querySelector(?:All)?|prepare|exec|pragma)$/

/** Properties that hold command lines. */
const COMMANDS = new Set(['usage', 'example'])

/**
 * Returns the texts that code can show, and their parts. Names of modules, and values that code compares, are left out.
 */
export function sourceTexts(): SourceText[] {
  const files = ['src-main', 'src-shared', 'src-renderer'].flatMap((folder) =>
    readdirSync(inRoot(folder), { recursive: true, encoding: 'utf8' }).map((name) => `${folder}/${name}`),
  )
  const sources = files
    .filter((file) => /\.(?:ts|vue)$/.test(file) && !/^src-shared\/languages\/(?!en\/)/.test(file))
    .map((file) => ({ file, source: parsed(file) }))
  const found = sources.flatMap(({ file, source }) =>
    textsIn(source).map(({ node, ...text }) => ({
      ...text,
      place: `${file}:${source.getLineAndCharacterOfPosition(node.getStart(source)).line + 1}`,
    })),
  )
  const names = new Set(found.filter(({ isName }) => isName).map(({ text }) => text))
  return found.map(({ place, text, isPart }) => ({
    place,
    text: numbered(text),
    isPart: isPart || names.has(text) || place.startsWith('src-shared/languages/'),
  }))
}

function parsed(file: string): ts.SourceFile {
  const text = readFileSync(inRoot(file), 'utf8')
  const script = file.endsWith('.vue')
    ? text.replace(/^[^]*?<script[^>]*>|<\/script>[^]*$/g, (markup) => markup.replaceAll(/[^\n]/g, ''))
    : text
  return ts.createSourceFile(file, script, ts.ScriptTarget.Latest, true)
}

/** Numbers the values. Adjacent ones count as one. */
function numbered(text: string): string {
  let count = 0
  return text.replaceAll(/\0+/g, () => `‹${++count}›`)
}

interface Found {
  node: ts.Node
  text: string
  isPart: boolean
  /** whether it belongs to a type */
  isName: boolean
}

function textsIn(source: ts.SourceFile): Found[] {
  const found: Found[] = []
  const add = (node: ts.Node, texts: readonly string[], isPart: boolean, isName = false): void =>
    void found.push(...texts.map((text) => ({ node, text, isPart, isName })))
  const inserted = new Set<ts.Node>()
  const insert = (value: ts.Node): boolean => {
    const constant = constantOf(value)
    for (const branch of constant ? branchesOf(constant) : []) {
      inserted.add(branch)
      valuesIn(branch).forEach(insert)
    }
    return constant !== null
  }
  const visit = (node: ts.Node): void => {
    if (ts.isImportDeclaration(node) || isComparison(node)) return
    if (ts.isLiteralTypeNode(node) && ts.isStringLiteral(node.literal)) add(node, [node.literal.text], true, true)
    else if (isText(node)) {
      add(node, alternatives(node, true), false)
      add(node, alternatives(node, false), true)
      valuesIn(node)
        .filter((value) => !insert(value))
        .forEach(visit)
    } else if (ts.isPropertyAssignment(node)) {
      if (ts.isStringLiteral(node.name)) add(node, [node.name.text], true)
      if (!COMMANDS.has(node.name.getText(source))) visit(node.initializer)
    } else if (ts.isCaseClause(node)) node.statements.forEach(visit)
    else if (ts.isCallExpression(node) && COMPARING.test(node.expression.getText(source))) visit(node.expression)
    else ts.forEachChild(node, visit)
  }
  visit(source)
  return found.map((text) => (inserted.has(text.node) ? { ...text, isPart: true } : text))
}

const branchesOf = (node: ts.Expression): ts.Expression[] =>
  ts.isParenthesizedExpression(node)
    ? branchesOf(node.expression)
    : ts.isConditionalExpression(node)
      ? [node.whenTrue, node.whenFalse].flatMap(branchesOf)
      : [node]

const isText = (node: ts.Node): node is ts.Expression =>
  ts.isStringLiteralLike(node) ||
  ts.isTemplateExpression(node) ||
  (isSum(node) && alternatives(node, false).some((text) => text.replaceAll(VALUE, '') !== ''))

const isSum = (node: ts.Node): node is ts.BinaryExpression =>
  ts.isBinaryExpression(node) && node.operatorToken.kind === ts.SyntaxKind.PlusToken

const isComparison = (node: ts.Node): boolean =>
  ts.isBinaryExpression(node) &&
  [ts.SyntaxKind.EqualsEqualsEqualsToken, ts.SyntaxKind.ExclamationEqualsEqualsToken].includes(node.operatorToken.kind)

/** Returns every text that an expression can lead to. A value that is not a text here becomes `VALUE`. */
function alternatives(node: ts.Expression, withConstants: boolean): string[] {
  const within = (part: ts.Expression): string[] => alternatives(part, withConstants)
  if (ts.isStringLiteralLike(node)) return [node.text]
  if (ts.isParenthesizedExpression(node)) return within(node.expression)
  if (ts.isConditionalExpression(node)) return [...within(node.whenTrue), ...within(node.whenFalse)]
  if (isSum(node)) return combined([within(node.left), within(node.right)])
  if (ts.isTemplateExpression(node))
    return combined([
      [node.head.text],
      ...node.templateSpans.flatMap(({ expression, literal }) => [within(expression), [literal.text]]),
    ])
  const constant = withConstants ? constantOf(node) : null
  return constant ? within(constant) : [VALUE]
}

/** Returns the value of a constant that holds a part of a sentence, if it is declared in a block around its use. */
function constantOf(name: ts.Node): ts.Expression | null {
  if (!ts.isIdentifier(name)) return null
  for (let scope = name.parent; !ts.isSourceFile(scope); scope = scope.parent) {
    if (!ts.isBlock(scope)) continue
    const declared = scope.statements
      .filter(ts.isVariableStatement)
      .flatMap(({ declarationList }) =>
        declarationList.flags & ts.NodeFlags.Const ? [...declarationList.declarations] : [],
      )
    const found = declared.find(
      (declaration) => ts.isIdentifier(declaration.name) && declaration.name.text === name.text,
    )
    if (found)
      return found.initializer &&
        (isText(found.initializer) || ts.isConditionalExpression(found.initializer)) &&
        alternatives(found.initializer, true).every((text) => text !== VALUE)
        ? found.initializer
        : null
  }
  return null
}

const combined = (parts: readonly string[][]): string[] =>
  parts.reduce(
    (texts, part) => texts.flatMap((text) => part.map((next) => text + next)).slice(0, MAX_ALTERNATIVES),
    [''],
  )

/** Returns the parts of a text that are not texts themselves: calls and conditions, which can contain others. */
function valuesIn(node: ts.Expression): ts.Node[] {
  if (ts.isStringLiteralLike(node)) return []
  if (ts.isParenthesizedExpression(node)) return valuesIn(node.expression)
  if (ts.isConditionalExpression(node)) return [node.condition, ...valuesIn(node.whenTrue), ...valuesIn(node.whenFalse)]
  if (isSum(node)) return [...valuesIn(node.left), ...valuesIn(node.right)]
  if (ts.isTemplateExpression(node)) return node.templateSpans.flatMap(({ expression }) => valuesIn(expression))
  return [node]
}
