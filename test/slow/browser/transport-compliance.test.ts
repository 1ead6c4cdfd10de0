import type { Page } from 'playwright-core';
import { beforeAll, describe, expect, test } from 'vitest';
import { transportCompliance } from '../../compliance/transport.ts';
import { served } from '../../support/bare-pages/serve.ts';

describe('WebRTC in Chromium', () => {
  const open = served('transport');
  let page: Page;
  beforeAll(async () => void (page = await open()));

  describe.each([
    { name: 'bare', isRuled: false, isThroughPorts: false },
    { name: 'under rules that keep the contract', isRuled: true, isThroughPorts: false },
    { name: 'through ports, as from a worker', isRuled: false, isThroughPorts: true },
  ])('$name', (variant) => {
    test.each(transportCompliance)('$title', async ({ title }) => {
      const wrong = await page.evaluate((given) => window.runCase!(given.title, given.variant), { title, variant });
      expect(wrong).toBeNull();
    });
  });
});
