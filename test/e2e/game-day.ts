/** The steps of a game day in the tea shop, which its test and its pictures share. */
import type { Page } from '@playwright/test'
import { collectComplaints, expect, type Lab } from './lab'

export const NOTE = 'Mei asked for the graphs before anybody acted.'
export const UPDATE = 'Most customers can’t order. We are looking for the cause. Next update in 5 minutes.'

/** Returns the page of the game master's window that `open` opens, with the truth shown. */
export async function masterPage({ app, complaints }: Lab, open: () => Promise<unknown>): Promise<Page> {
  const [master] = await Promise.all([app.waitForEvent('window', { timeout: 0 }), open()])
  collectComplaints(master, complaints)
  await expect(master.getByRole('button', { name: 'Show the truth' })).toBeFocused()
  await expect(master.locator('body')).not.toContainText('cache')
  await master.keyboard.press('Enter')
  return master
}

export async function write(page: Page, field: string, text: string): Promise<void> {
  const box = page.getByRole('textbox', { name: field, exact: true })
  await box.fill(text)
  await box.press('Enter')
}

/** Plays until the team has declared the incident and informed the others. Returns the game master's page. */
export async function playUntilUpdate(lab: Lab): Promise<Page> {
  const { page: team } = lab
  await team.keyboard.press('Control+7')
  await team.getByRole('button', { name: 'Play “Tea shop”' }).click()
  const master = await masterPage(lab, () => team.getByRole('button', { name: 'Start a game day' }).click())
  await expect(team.locator('.strip[data-state="SERVING"]')).toBeVisible()

  for (const [role, name] of Object.entries({ Commander: 'Mei', Operator: 'Jonas', Communicator: 'Priya' }))
    await write(team, role, name)
  await team.getByRole('button', { name: 'Ready' }).click()
  await expect(master.getByRole('region', { name: 'Team' })).toContainText(/is ready.*Mei.*Jonas.*Priya/)
  await master.getByRole('button', { name: 'Start the incident' }).click()

  await expect(team.getByRole('list', { name: 'Messages' })).toContainText('Pager')
  await team.getByRole('button', { name: 'Declare an incident' }).click()
  await team.getByRole('button', { name: 'Severity' }).click()
  await team.getByRole('menuitem', { name: 'SEV1' }).click()
  await write(master, 'Note', NOTE)
  await master.getByRole('button', { name: 'Examples' }).click()
  await master.getByRole('menuitem', { name: 'wants an estimate' }).click()
  await expect(master.getByRole('textbox', { name: 'Message to the team' })).toBeFocused()
  await master.keyboard.press('Enter')
  await expect(team.getByRole('list', { name: 'Messages' })).toContainText(/Manager.*When will this be fixed/)
  await team.getByRole('tab', { name: 'Updates' }).click()
  await write(team, 'Status update', UPDATE)
  await expect(team.getByRole('list', { name: 'Status updates' })).toContainText(UPDATE)
  return master
}

export async function fixTheShop(team: Page): Promise<void> {
  await team.getByRole('tab', { name: 'Response' }).click()
  await team.getByLabel('What is wrong?').selectOption('crash')
  await team.getByLabel('Where?').selectOption('cache')
  await team.getByRole('button', { name: 'Save', exact: true }).click()
  await team.getByRole('button', { name: 'Restart', exact: true }).click()
  await team.getByRole('menuitem', { name: 'cache' }).click()
}

export async function endTheIncident(master: Page): Promise<void> {
  await master.getByRole('button', { name: 'End the incident…' }).click()
  await master.getByRole('alertdialog').getByRole('button', { name: 'End the incident' }).click()
}
