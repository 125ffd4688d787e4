/** Returns the name of the proxy on the link from one node or client group to a node, such as `n1-n2`. */
export const proxyName = (from: string, to: string): string => `${from}-${to}`
