# Scrapes three nodes on this machine: prometheus --config.file=prometheus.yml
global: { scrape_interval: 15s, evaluation_interval: 15s }
rule_files: [alerts.yml]
scrape_configs:
  - job_name: quorate
    static_configs:
      - targets: ["127.0.0.1:8101", "127.0.0.1:8102", "127.0.0.1:8103"]
    # With TLS and tokens (quorate token create prometheus --role read):
    # scheme: https
    # tls_config: { ca_file: ca.pem }
    # authorization: { credentials_file: prometheus.token }
