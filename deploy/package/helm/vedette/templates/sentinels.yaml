{{ include "vedette.workload" (dict "root" . "role" "sentinel" "announce" "announce-ip" "ports" (dict "sentinel" 26379 "control" 7200)) }}
