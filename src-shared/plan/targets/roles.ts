/**
 * The names of roles in targets and dry runs: `leader`, and `follower#2` for the second follower. Each stands for one
 * node at the moment of a fault.
 */

/** @param index counts from 0, the number in the name from 1 */
export const symbolicFollower = (index: number): string => `follower#${index + 1}`

/** Returns the position of a follower among all, from 0; -1 = the name is not that of a numbered follower. */
export const followerNumber = (name: string): number => Number(/^follower#([1-9]\d?)$/.exec(name)?.[1] ?? 0) - 1

export const isRole = (name: string): boolean => name === 'leader' || followerNumber(name) >= 0
