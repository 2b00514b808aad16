import { expect, test } from 'vitest';
import { chronyd } from '../../shared/components/preparation/time/definition.ts';
import { formatContent } from '../../shared/model/content.ts';
import { layout } from '../../shared/model/layout.ts';
import { planSite } from '../../shared/operations/planner/plan.ts';
import { buildTestSite } from '../fixtures/findings.ts';

/** The keywords of systemd 219, which CentOS 7 has, by section: src/core/load-fragment-gperf.gperf.m4 at the tag v219. */
const keywords: Readonly<Record<string, string>> = {
  Install: `Alias Also DefaultInstance RequiredBy WantedBy`,
  Service: `AppArmorProfile BlockIOAccounting BlockIODeviceWeight BlockIOReadBandwidth BlockIOWeight BlockIOWriteBandwidth
    BusName BusPolicy CPUAccounting CPUAffinity CPUQuota CPUSchedulingPolicy CPUSchedulingPriority
    CPUSchedulingResetOnFork CPUShares Capabilities CapabilityBoundingSet Delegate DeviceAllow DevicePolicy
    Environment EnvironmentFile ExecReload ExecStart ExecStartPost ExecStartPre ExecStop ExecStopPost FailureAction
    FileDescriptorStoreMax Group GuessMainPID IOSchedulingClass IOSchedulingPriority IgnoreSIGPIPE
    InaccessibleDirectories KillMode KillSignal LimitAS LimitCORE LimitCPU LimitDATA LimitFSIZE LimitLOCKS
    LimitMEMLOCK LimitMSGQUEUE LimitNICE LimitNOFILE LimitNPROC LimitRSS LimitRTPRIO LimitRTTIME LimitSIGPENDING
    LimitSTACK MemoryAccounting MemoryLimit MountFlags Nice NoNewPrivileges NonBlocking NotifyAccess OOMScoreAdjust
    PAMName PIDFile PermissionsStartOnly Personality PrivateDevices PrivateNetwork PrivateTmp ProtectHome
    ProtectSystem ReadOnlyDirectories ReadWriteDirectories RebootArgument RemainAfterExit Restart
    RestartForceExitStatus RestartPreventExitStatus RestartSec RestrictAddressFamilies RootDirectory
    RootDirectoryStartOnly RuntimeDirectory RuntimeDirectoryMode SELinuxContext SecureBits SendSIGHUP SendSIGKILL
    Slice SmackProcessLabel Sockets StandardError StandardInput StandardOutput StartLimitAction StartLimitBurst
    StartLimitInterval StartupBlockIOWeight StartupCPUShares SuccessExitStatus SupplementaryGroups SysVStartPriority
    SyslogFacility SyslogIdentifier SyslogLevel SyslogLevelPrefix SystemCallArchitectures SystemCallErrorNumber
    SystemCallFilter TTYPath TTYReset TTYVHangup TTYVTDisallocate TimeoutSec TimeoutStartSec TimeoutStopSec
    TimerSlackNSec Type UMask User UtmpIdentifier WatchdogSec WorkingDirectory`,
  Timer: `AccuracySec OnActiveSec OnBootSec OnCalendar OnStartupSec OnUnitActiveSec OnUnitInactiveSec Persistent Unit
    WakeSystem`,
  Unit: `After AllowIsolate AssertACPower AssertArchitecture AssertCapability AssertDirectoryNotEmpty AssertFileIsExecutable
    AssertFileNotEmpty AssertFirstBoot AssertHost AssertKernelCommandLine AssertNeedsUpdate AssertNull
    AssertPathExists AssertPathExistsGlob AssertPathIsDirectory AssertPathIsMountPoint AssertPathIsReadWrite
    AssertPathIsSymbolicLink AssertSecurity AssertVirtualization Before BindTo BindsTo ConditionACPower
    ConditionArchitecture ConditionCapability ConditionDirectoryNotEmpty ConditionFileIsExecutable
    ConditionFileNotEmpty ConditionFirstBoot ConditionHost ConditionKernelCommandLine ConditionNeedsUpdate
    ConditionNull ConditionPathExists ConditionPathExistsGlob ConditionPathIsDirectory ConditionPathIsMountPoint
    ConditionPathIsReadWrite ConditionPathIsSymbolicLink ConditionSecurity ConditionVirtualization Conflicts
    DefaultDependencies Description Documentation IgnoreOnIsolate IgnoreOnSnapshot JobTimeoutAction
    JobTimeoutRebootArgument JobTimeoutSec JoinsNamespaceOf OnFailure OnFailureIsolate OnFailureJobMode PartOf
    PropagateReloadFrom PropagateReloadTo PropagatesReloadTo RefuseManualStart RefuseManualStop ReloadPropagatedFrom
    Requires RequiresMountsFor RequiresOverridable Requisite RequisiteOverridable SourcePath StopWhenUnneeded Wants`,
};
/** Values that were added after systemd 219 to keywords that it has. */
const newerValues =
  /^(Type=(exec|notify-reload)|Exec\w+=[-@]*[+!:]|Standard\w+=\w+:|ProtectSystem=strict|ProtectHome=tmpfs|OnCalendar=.* UTC)/;
/** Lines that systemd 219 may ignore if the unit also has the fallback. It has no task limit, so TasksMax needs none. */
const fallbacks = new Map([
  ['StartLimitIntervalSec=0', 'StartLimitInterval=0'],
  ['ProtectSystem=strict', 'ProtectSystem=full'],
  ['TasksMax=infinity', '[Service]'],
]);

/** The lines of a unit that systemd 219 does not support. */
const findUnsupportedLines = (unit: string): string[] =>
  unit.split(/^\[/m).flatMap((section) => {
    const known = keywords[section.slice(0, section.indexOf(']'))]?.split(/\s+/) ?? [];
    return [...section.matchAll(/^(\w+)=.*/gm)]
      .filter(([line, key = '']) => !known.includes(key) || newerValues.test(line))
      .map(([line]) => line)
      .filter((line) => !unit.split('\n').some((other) => other === fallbacks.get(line)));
  });

test('detects keywords and values that are newer than systemd 219, and keywords in the wrong section', () => {
  const lines = ['MemoryMax=1G', 'Type=exec', 'After=a', 'ProtectSystem=strict'];
  expect(findUnsupportedLines(['[Unit]', 'After=b', '[Service]', 'Restart=always', ...lines].join('\n'))).toEqual(lines);
});

test.each(['centos', 'rhel'])('systemd 219 understands every unit for %s 7', (id) => {
  const site = buildTestSite({
    spec: {
      registry: { kind: 'cluster', port: 5000 },
      backup: { interval: '6h', retention: 3 },
      time: { source: 'first-master' },
    },
    facts: { m1: { os: { id, version: '7', name: id }, firewalls: ['iptables'], present: [chronyd] } },
  });
  const units = planSite(site)
    .steps.filter(({ host }) => host === 'm1')
    .flatMap(({ resources }) => resources.filter((one) => one.kind === 'file'))
    .filter(({ path }) => path.startsWith(layout.units));
  expect(new Set(units.map(({ path }) => path)).size).toBeGreaterThanOrEqual(9);
  expect(
    units.flatMap(({ path, content }) => findUnsupportedLines(formatContent(content)).map((line) => `${path}: ${line}`)),
  ).toEqual([]);
});
