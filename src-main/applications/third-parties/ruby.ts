/**
 * Makes Ruby's `Net::HTTP` use the HTTPS proxy. It reads only `http_proxy`, also for HTTPS. That variable would send the
 * plain calls of every client to the proxy too, so Ruby gets a small script instead.
 */
import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { delimiter, join } from 'node:path'

const NAME = 'faultline_https_proxy'

/** It waits for the application to load net/http. To load it earlier would fix the gem's version before Bundler has chosen one. */
const SCRIPT = `module FaultlineHttpsProxy
  def proxy_uri
    return super unless use_ssl?
    return @faultline_proxy if defined?(@faultline_proxy)
    @faultline_proxy = URI::HTTPS.new("https", nil, address, port, nil, nil, nil, nil, nil).find_proxy
  end

  name_of = Module.instance_method(:name)
  TracePoint.new(:end) do |trace|
    next unless name_of.bind(trace.self).call == "Net::HTTP"
    trace.self.send(:prepend, FaultlineHttpsProxy)
    trace.disable
  end.enable
end
`

/**
 * Returns the variables that load the script before any other code, and writes it into the folder.
 * @param own the variables that the process would have otherwise
 */
export function rubyVariables(
  own: Readonly<Record<string, string | undefined>>,
  folder: string,
): Record<string, string> {
  const file = join(folder, `${NAME}.rb`)
  mkdirSync(folder, { recursive: true })
  if (!existsSync(file)) writeFileSync(file, SCRIPT) // another process may be reading it
  const loading = (feature: string): string => [`-r${feature}`, own['RUBYOPT']].filter(Boolean).join(' ')
  // Ruby splits RUBYOPT at every space, and knows no quotes.
  if (!/\s/.test(file)) return { RUBYOPT: loading(file) }
  return { RUBYOPT: loading(NAME), RUBYLIB: [own['RUBYLIB'], folder].filter(Boolean).join(delimiter) }
}
