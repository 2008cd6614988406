# One job scrapes all Vedette processes, each on its http-port.
# "vedette init" writes this file with the hosts and the TLS settings of its cluster.
scrape_configs:
  - job_name: vedette
    scrape_interval: 5s
    # An ACL user that exists on all processes: redis-cli ACL SETUSER prometheus on '>password'
    # Not needed for scrapes from the same machine, or with "http-open yes".
    basic_auth: {username: prometheus, password_file: vedette.password}
    # With TLS:
    # scheme: https
    # tls_config: {ca_file: ca.crt}
    static_configs:
      - targets:
          # node, proxy and sentinel of each host
          - db1:9121
          - db1:9122
          - db1:9123
          - db2:9121
          - db2:9122
          - db2:9123
          - db3:9121
          - db3:9122
          - db3:9123
rule_files: [alerts.yml]
