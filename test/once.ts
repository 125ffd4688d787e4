/**
 * What a worker sets up once. vitest evaluates this file anew for each test file, but not what it imports: matchers
 * would otherwise be wrapped hundreds of times.
 */
import './messages'
