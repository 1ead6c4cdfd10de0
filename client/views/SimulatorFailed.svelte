<p class="alarm" role="alert">The simulator couldn’t play this round. Reload this page, and try again.</p>
