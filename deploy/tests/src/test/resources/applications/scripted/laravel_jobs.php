<?php
/*
 * Laravel: jobs for now and for later, one that fails at first, one whose worker vanished; locks and
 * limits that its workers share.
 *
 * php laravel_jobs.php PORT
 */
foreach (['Redis', 'Queue', 'Cache', 'Events', 'Config', 'Bus'] as $part) {
    require_once "Illuminate/$part/autoload.php";
}

use Illuminate\Cache\RedisStore;
use Illuminate\Config\Repository;
use Illuminate\Container\Container;
use Illuminate\Contracts\Debug\ExceptionHandler;
use Illuminate\Contracts\Redis\LimiterTimeoutException;
use Illuminate\Events\Dispatcher;
use Illuminate\Queue\Capsule\Manager;
use Illuminate\Queue\Worker;
use Illuminate\Queue\WorkerOptions;
use Illuminate\Redis\RedisManager;

const QUEUE = 'mails';
const PATIENCE_S = 100;

class Mail
{
    public static array $sent = [];

    public function send($job, array $mail): void
    {
        if ($mail['fails'] >= $job->attempts()) {
            throw new RuntimeException('not yet');
        }
        self::$sent[] = $mail['to'].' at '.$job->attempts();
        $job->delete();
    }
}

class Quiet implements ExceptionHandler
{
    public function report(Throwable $e)
    {
        if ($e->getMessage() !== 'not yet') {
            throw $e;
        }
    }

    public function shouldReport(Throwable $e) { return true; }

    public function render($request, Throwable $e) { throw $e; }

    public function renderForConsole($output, Throwable $e) { throw $e; }
}

function check(bool $holds, string $what): void
{
    if (! $holds) {
        throw new RuntimeException($what);
    }
}

$app = new Container;
Container::setInstance($app);
$app->instance('config', new Repository);
$redis = new RedisManager($app, 'phpredis', ['default' => ['host' => '127.0.0.1', 'port' => (int) $argv[1]]]);
$app->instance('redis', $redis);
$events = new Dispatcher($app);
$app->instance('events', $events);
$manager = new Manager($app);
$manager->addConnection(['driver' => 'redis', 'queue' => QUEUE, 'retry_after' => 2, 'block_for' => 1]);
$queue = $manager->getConnection();

// A worker that takes a job and is never heard of again.
$backlog = $queue->size();
$queue->push('Mail@send', ['to' => 'abandoned', 'fails' => 0]);
check($queue->pop() !== null, 'the first job');
$queue->push('Mail@send', ['to' => 'ann', 'fails' => 0]);
$queue->push('Mail@send', ['to' => 'bob', 'fails' => 1]);
$queue->later(1, 'Mail@send', ['to' => 'cid', 'fails' => 0]);
check($queue->size() === $backlog + 4, 'four jobs, not '.$queue->size());

$worker = new Worker($manager->getQueueManager(), $events, new Quiet, fn () => false);
$until = time() + PATIENCE_S;
while ($queue->size() > $backlog && time() < $until) {
    $worker->runNextJob('default', QUEUE, new WorkerOptions('default', 0, 128, 60, 0, 3));
}
sort(Mail::$sent);

$store = new RedisStore($redis, 'cache:');
$lock = $store->lock('report', 10);
check($lock->get() && ! $store->lock('report', 10)->get(), 'a lock has one holder');
check(! $store->lock('report', 10)->release(), 'only its holder releases a lock');
check($lock->release() && $store->lock('report', 10)->get(), 'a released lock is free');

$connection = $redis->connection();
$passed = 0;
try {
    while ($passed < 10) {
        $connection->throttle('throttle')->allow(3)->every(60)->block(0)->then(function () use (&$passed) { $passed++; });
    }
} catch (LimiterTimeoutException $e) {
}
$connection->funnel('funnel')->limit(1)->block(0)->then(function () use ($connection, &$inner) {
    $connection->funnel('funnel')->limit(1)->block(0)->then(fn () => $inner = 'two', function () use (&$inner) {
        $inner = 'one';
    });
});
echo implode(', ', Mail::$sent), "; $passed throttled, $inner in the funnel\n";
