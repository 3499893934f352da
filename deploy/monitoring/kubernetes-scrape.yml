# Scrapes the pods in ../kubernetes. Add this job to Prometheus's scrape_configs, or to
# additionalScrapeConfigs if you use the Prometheus Operator. The alerts rely on its name.
- job_name: quorate
  # The headless Service lists every running pod, even if it isn't ready.
  dns_sd_configs:
    - names: [_https._tcp.members.quorate.svc]
  scheme: https
  tls_config:
    ca_file: /etc/prometheus/secrets/quorate-prometheus/ca.pem
    # The pods' full names are only in the certificate if the cluster domain is cluster.local.
    server_name: quorate
  authorization:
    credentials_file: /etc/prometheus/secrets/quorate-prometheus/prometheus.token
