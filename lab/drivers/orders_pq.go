// Saves one order with database/sql and lib/pq.
package main

import (
	"context"
	"database/sql"
	"fmt"
	"os"
	"time"

	_ "github.com/lib/pq"
)

func saveOrder(ctx context.Context) error {
	// Unlike the other drivers, this one requires TLS by default.
	pool, err := sql.Open("postgres", "sslmode=disable connect_timeout=3")
	if err != nil {
		return err
	}
	connection, err := pool.Conn(ctx)
	if err != nil {
		return err
	}
	fmt.Scanln()
	// The read comes first, because this driver sends BEGIN READ WRITE, which a standby rejects.
	var price float64
	if err := connection.QueryRowContext(ctx, "SELECT price FROM prices WHERE item = 'book'").Scan(&price); err != nil {
		return err
	}
	transaction, err := connection.BeginTx(ctx, nil)
	if err != nil {
		return err
	}
	fmt.Scanln()
	if _, err := transaction.Exec("INSERT INTO orders (id, total) VALUES ($1, $2)", 1001, price); err != nil {
		return err
	}
	return transaction.Commit()
}

func main() {
	if err := saveOrder(context.Background()); err != nil {
		fmt.Fprintf(os.Stderr, "%s ERROR could not save the order: %v\n", time.Now().UTC().Format("2006-01-02T15:04:05.000Z"), err)
	}
}
