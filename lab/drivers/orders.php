<?php
// Saves one order with PDO.

function saveOrder(): void
{
    $connection = new PDO('pgsql:', options: [PDO::ATTR_TIMEOUT => 3]);
    fgets(STDIN);
    $connection->beginTransaction();
    $price = $connection->query("SELECT price FROM prices WHERE item = 'book'")->fetchColumn();
    fgets(STDIN);
    $connection->prepare('INSERT INTO orders (id, total) VALUES (?, ?)')->execute([1001, $price]);
    $connection->commit();
}

try {
    saveOrder();
} catch (PDOException $error) {
    $time = (new DateTime('now', new DateTimeZone('UTC')))->format('Y-m-d\TH:i:s.v\Z');
    fwrite(STDERR, "$time ERROR could not save the order: $error\n");
}
