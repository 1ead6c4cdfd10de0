import type { Page } from 'playwright-core';
import { beforeAll, describe, expect, test } from 'vitest';
import { transportCompliance } from '../../compliance/transport.ts';
import { served } from '../../support/bare-pages/serve.ts';

describe('WebRTC in Chromium', () => {
  const open = served('transport');
  let page: Page;
  beforeAll(async () => void (page = await open()));

  describe.each([
    { name: 'bare', ruled: false },
    { name: 'under rules that keep the contract', ruled: true },
  ])('$name', ({ ruled }) => {
    test.each(transportCompliance)('$title', async ({ title }) => {
      const wrong = await page.evaluate(([name, under]) => window.runCase!(name, under), [title, ruled] as const);
      expect(wrong).toBeNull();
    });
  });
});
