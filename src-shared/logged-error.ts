/** The gist of a stack trace that a service has logged. */
export interface LoggedError {
  service: string
  /** such as `KeyError: 'price'` */
  error: string
  /** the innermost frame in the application's own code, such as `app/orders.py:42`; absent = it has none */
  place?: string
  /** the text of that line, if the trace shows it */
  code?: string
}
