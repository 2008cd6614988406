<?php
// Writes numbered keys to the master and reads each from a replica. Arguments: KEY_PREFIX MASTER_NAME SENTINEL_PORT...
error_reporting(E_ALL & ~E_DEPRECATED);
require 'Predis/Autoloader.php';
Predis\Autoloader::register();

[, $prefix, $name] = $argv;
$sentinels = array_map(fn ($port) => "tcp://127.0.0.1:$port", array_slice($argv, 3));
// As in a web application, each request has its own client. A client uses a replica until its first write.
$connect = fn () => new Predis\Client($sentinels, ['replication' => 'sentinel', 'service' => $name]);

for ($done = 0; ; usleep(100000)) {
    try {
        $connect()->set($prefix . $done, 'written');
        if ($connect()->get($prefix . $done) !== 'written') {
            echo "key $done is missing\n";
            exit(1);
        }
        echo 'progress ', ++$done, "\n";
    } catch (Predis\PredisException $e) {
        echo $e->getMessage(), "\n";
    }
}
