// Saves one order with pgx.
package main

import (
	"context"
	"fmt"
	"os"
	"time"

	"github.com/jackc/pgx/v4"
)

func saveOrder(ctx context.Context) error {
	connection, err := pgx.Connect(ctx, "connect_timeout=3")
	if err != nil {
		return err
	}
	fmt.Scanln()
	transaction, err := connection.Begin(ctx)
	if err != nil {
		return err
	}
	var price float64
	if err := transaction.QueryRow(ctx, "SELECT price FROM prices WHERE item = 'book'").Scan(&price); err != nil {
		return err
	}
	fmt.Scanln()
	if _, err := transaction.Exec(ctx, "INSERT INTO orders (id, total) VALUES ($1, $2)", 1001, price); err != nil {
		return err
	}
	return transaction.Commit(ctx)
}

func main() {
	if err := saveOrder(context.Background()); err != nil {
		fmt.Fprintf(os.Stderr, "%s ERROR could not save the order: %v\n", time.Now().UTC().Format("2006-01-02T15:04:05.000Z"), err)
	}
}
