# The desktop application's packages. All code is bundled (npm run build), so no dependency is packed.
appId: app.barque.desktop
productName: Barque
directories:
  output: dist/app
files:
  - dist/desktop/**
  - dist/face/**
  - '!**/*.map'
  - '!node_modules/**'
asar: true
npmRebuild: false
# Disables Electron features that the app does not need: running as plain Node, Node options, loading code outside the asar.
electronFuses:
  # flipping fuses invalidates the signature, which Apple silicon requires; without a certificate it is re-signed ad hoc
  resetAdHocDarwinSignature: true
  runAsNode: false
  enableNodeOptionsEnvironmentVariable: false
  enableNodeCliInspectArguments: false
  enableEmbeddedAsarIntegrityValidation: true
  onlyLoadAppFromAsar: true
  enableCookieEncryption: true
  grantFileProtocolExtraPrivileges: false
extraFiles:
  - from: papers
    to: .
icon: icon.png
fileAssociations:
  - ext: barque
    name: Barque package
    description: Barque package
    mimeType: application/x-barque
    role: Viewer
# The targets for each platform are in build/dist.ts.
linux:
  # `barque` is the command line
  executableName: barque-desktop
  syncDesktopName: true
  category: System
  maintainer: Barque <barque@barque.invalid>
  description: Deploys highly available Kubernetes clusters on Linux servers without internet.
  desktop:
    entry:
      Comment[zh_CN]: 在没有互联网的 Linux 服务器上部署高可用 Kubernetes 集群
deb:
  depends: [libgtk-3-0, libx11-xcb1, libnss3, libgbm1, libdrm2, libasound2, libsecret-1-0, libnotify4, xdg-utils]
  recommends: []
rpm:
  # by library, because the packages have other names on each system
  depends:
    - libgtk-3.so.0()(64bit)
    - libX11-xcb.so.1()(64bit)
    - libnss3.so()(64bit)
    - libgbm.so.1()(64bit)
    - libdrm.so.2()(64bit)
    - libasound.so.2()(64bit)
    - libsecret-1.so.0()(64bit)
    - libnotify.so.4()(64bit)
    - xdg-utils
# the tools of version 1 need no libfuse2, which newer systems do not install
toolsets:
  appimage: 1.0.3
portable:
  # a folder per launch: a second instance would otherwise remove the files of the first
  unpackDirName: true
mac:
  category: public.app-category.developer-tools
  hardenedRuntime: true
publish: null
