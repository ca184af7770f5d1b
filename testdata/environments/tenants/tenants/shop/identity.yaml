platformIdentity:
  type: app
  appName: shop
  appRepoUrl: https://git.example.test/apps/shop
