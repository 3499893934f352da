// The Node tab, which shows this node's version, disk usage, quotas and certificates.

import { bytesText } from "@quorate/contracts/internal";
import type { ComponentChildren, JSX } from "preact";
import { formatCount, formatNumber } from "../../format.ts";
import { translated } from "../../language.ts";
import { Failure, formatDate } from "./parts.tsx";
import { useJson } from "./use-json.ts";

type Quota = { readonly used: number; readonly limit: number };

/** The response body of `GET /v1/status/usage`. */
type Usage = Readonly<Record<"stateBytes" | "resultBytes" | "sessions", Quota>> & {
  readonly keys: number;
  readonly disk?: Readonly<Record<"dataBytes" | "freeBytes" | "totalBytes", number>>;
};

/** The `GET /v1/status` fields that this tab displays. */
type Status = {
  readonly id: string;
  readonly version?: string;
  readonly timeMs: number;
  readonly database?: { readonly sizeBytes: number };
  readonly certificates?: Readonly<Record<string, { readonly validUntilMs: number }>>;
};

const POLL_MS = 5000;
const DAY_MS = 86_400_000;
const WARNING_DAYS = 30;
const WARNING_SHARE = 0.8;

const texts = translated(
  {
    program: "Application",
    id: "Node",
    version: "Version",
    noVersion: "not set in `serve` options",
    disk: "Disk",
    files: "Data directory",
    database: "SQLite database",
    fileSystem: "File system",
    noDisk: "This node has no data directory or can't measure it.",
    quotas: "Quotas",
    keys: "Keys",
    state: "Table memory",
    results: "Results cached for retries",
    sessions: "Sessions",
    share: (used: string, limit: string) => `${used} of ${limit}`,
    certificates: "Certificates",
    noCertificates: "This node has no certificates.",
    daysLeft: (days: number) => `${formatCount(days, "day")} left`,
    expired: "expired",
  },
  {
    program: "应用",
    id: "节点",
    version: "版本",
    noVersion: "未在 serve 的选项中设置",
    disk: "磁盘",
    files: "数据目录",
    database: "SQLite 数据库",
    fileSystem: "文件系统",
    noDisk: "此节点没有数据目录，或无法测量该目录。",
    quotas: "配额",
    keys: "键",
    state: "数据表占用的内存",
    results: "为重试保留的结果",
    sessions: "会话",
    share: (used, limit) => `${used} / ${limit}`,
    certificates: "证书",
    noCertificates: "此节点未使用证书。",
    daysLeft: (days) => `剩余 ${formatNumber(days)} 天`,
    expired: "已过期",
  },
);

export function NodeFacts(): JSX.Element {
  const { body: status, error: statusError } = useJson<Status>("v1/status", POLL_MS);
  const { body: usage, error: usageError } = useJson<Usage>("v1/status/usage", POLL_MS);
  return (
    <>
      <Failure error={statusError ?? usageError} />
      <div class="facts">
        {status && (
          <Group title={texts().program}>
            <Fact name={texts().id}>{status.id}</Fact>
            <Fact name={texts().version}>{status.version ?? texts().noVersion}</Fact>
          </Group>
        )}
        {usage && <Disk disk={usage.disk} database={status?.database} />}
        {usage && (
          <Group title={texts().quotas}>
            <Fact name={texts().keys}>{formatNumber(usage.keys)}</Fact>
            <Share name={texts().state} {...usage.stateBytes} format={bytesText} />
            <Share name={texts().results} {...usage.resultBytes} format={bytesText} />
            <Share name={texts().sessions} {...usage.sessions} format={formatNumber} />
          </Group>
        )}
        {status && <Certificates {...status} />}
      </div>
    </>
  );
}

function Disk({ disk, database }: { disk: Usage["disk"]; database: Status["database"] }) {
  return (
    <Group title={texts().disk} note={disk === undefined && texts().noDisk}>
      {disk && <Fact name={texts().files}>{bytesText(disk.dataBytes)}</Fact>}
      {database && <Fact name={texts().database}>{bytesText(database.sizeBytes)}</Fact>}
      {disk && (
        <Share
          name={texts().fileSystem}
          used={disk.totalBytes - disk.freeBytes}
          limit={disk.totalBytes}
          format={bytesText}
        />
      )}
    </Group>
  );
}

/**
 * Counts the days until expiry using the node's clock, because the browser's clock may be wrong.
 */
function Certificates({ certificates, timeMs }: Status) {
  return (
    <Group title={texts().certificates} note={certificates === undefined && texts().noCertificates}>
      {Object.entries(certificates ?? {}).map(([port, { validUntilMs }]) => {
        const days = Math.floor((validUntilMs - timeMs) / DAY_MS);
        const tone = days < WARNING_DAYS ? "warning" : "good";
        return (
          <Fact key={port} name={port}>
            <b class={days < 0 ? "bad" : tone}>
              {days < 0 ? texts().expired : texts().daysLeft(days)}
            </b>
            <small>{formatDate(validUntilMs)}</small>
          </Fact>
        );
      })}
    </Group>
  );
}

function Group(props: { title: string; note?: string | false; children: ComponentChildren }) {
  return (
    <div>
      <h2>{props.title}</h2>
      <dl>{props.children}</dl>
      {props.note && <p class="soft">{props.note}</p>}
    </div>
  );
}

function Fact({ name, children }: { name: string; children: ComponentChildren }) {
  return (
    <div>
      <dt>{name}</dt>
      <dd>{children}</dd>
    </div>
  );
}

function Share(props: Quota & { name: string; format: (amount: number) => string }) {
  const { name, used, limit, format } = props;
  return (
    <Fact name={name}>
      <span class={used > WARNING_SHARE * limit ? "warning" : ""}>
        {texts().share(format(used), format(limit))}
        <progress aria-label={name} value={used} max={limit} />
      </span>
    </Fact>
  );
}
