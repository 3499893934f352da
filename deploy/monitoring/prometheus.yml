# Scrapes a local three-node cluster. Run it with: prometheus --config.file=prometheus.yml
global: { scrape_interval: 15s, evaluation_interval: 15s }
rule_files: [alerts.yml]
scrape_configs:
  - job_name: quorate
    static_configs:
      - targets: ["127.0.0.1:8101", "127.0.0.1:8102", "127.0.0.1:8103"]
    # If the cluster uses TLS and tokens, run `quorate token create prometheus --role monitor`
    # and uncomment these lines:
    # scheme: https
    # tls_config: { ca_file: ca.pem }
    # authorization: { credentials_file: prometheus.token }
