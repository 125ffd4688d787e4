/** Reads the options of a `curl` command, as curl(1) lists them. */

/** Options by their long names. An address is the option `url`. */
export type CurlOptions = [name: string, value: string][]

/** The short options that change a request. */
const SHORT: Record<string, string> = {
  X: 'request',
  H: 'header',
  d: 'data',
  u: 'user',
  b: 'cookie',
  r: 'range',
  F: 'form',
  T: 'upload-file',
  G: 'get',
  I: 'head',
  g: 'globoff',
  k: 'insecure',
  ':': 'next',
}

/** The options that take a value, other than those of FTP, mail and SSH. */
const VALUED = new Set(
  `request header data data-ascii data-binary data-raw data-urlencode json user cookie range form form-string
  upload-file url url-query oauth2-bearer A C D E K P Q U Y c e m o t w x y z
  abstract-unix-socket alt-svc aws-sigv4 cacert capath cert cert-type ciphers config connect-timeout connect-to
  continue-at cookie-jar crlfile curves delegation dns-interface dns-ipv4-addr dns-ipv6-addr dns-servers doh-url
  dump-header engine etag-compare etag-save expect100-timeout happy-eyeballs-timeout-ms hsts interface keepalive-time
  key key-type libcurl limit-rate local-port max-filesize max-redirs max-time netrc-file noproxy output output-dir
  parallel-max pass pinnedpubkey preproxy proto proto-default proto-redir proxy proxy-cacert proxy-cert proxy-header
  proxy-key proxy-user rate referer request-target resolve retry retry-delay retry-max-time service-name socks4 socks4a
  socks5 socks5-hostname speed-limit speed-time stderr time-cond tls-max tls13-ciphers trace trace-ascii unix-socket
  user-agent variable write-out`.split(/\s+/),
)

export function curlOptionsOf(words: readonly string[]): CurlOptions {
  const options: CurlOptions = []
  for (let at = 0; at < words.length; at++) {
    const word = words[at]!
    if (!word.startsWith('-')) options.push(['url', word])
    else if (word.startsWith('--')) options.push([word.slice(2), VALUED.has(word.slice(2)) ? (words[++at] ?? '') : ''])
    else
      for (let letter = 1; letter < word.length; letter++) {
        const name = SHORT[word[letter]!] ?? word[letter]!
        options.push([name, VALUED.has(name) ? word.slice(letter + 1) || (words[++at] ?? '') : ''])
        if (VALUED.has(name)) break
      }
  }
  return options
}

/**
 * Returns the addresses of a command. The value of an option that is not listed here stands among them, so a bare word
 * counts only if nothing has a path or a port.
 */
export function urlsIn(options: CurlOptions): string[] {
  const all = options.flatMap(([name, value]) => (name === 'url' ? [value] : []))
  const likely = all.filter((url) => /^[^/]+\/|^localhost\b|:\d+$/.test(url))
  const urls = likely.length > 0 ? likely : all
  const hasGlobs = !options.some(([name]) => name === 'globoff')
  return hasGlobs ? urls.map((url) => url.replace(/\\([[\]{}])/g, '$1')) : urls
}
