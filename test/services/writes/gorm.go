// A service on GORM and MySQL. truth.yaml describes its cases, and MENDED=true turns each bug into its twin.
package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"log"
	"net/http"
	"os"
	"strconv"
	"sync"
	"time"

	"gorm.io/driver/mysql"
	"gorm.io/gorm"
	"gorm.io/gorm/clause"
	"gorm.io/gorm/logger"
)

type (
	CartItem struct {
		Sku string `gorm:"primaryKey"`
		Qty int
	}
	CartChange struct{ ID string }
	Purchase   struct {
		ID    string
		Total int
	}
	Member struct{ ID, Points int }
	Issue  struct {
		ID, Title string
		IsClosed  bool
		CreatedAt time.Time
	}
	AccessToken struct {
		ID        int
		UpdatedAt time.Time
	}
	Draft    struct{ ID, Text string }
	Licence  struct{ ID, PagesLeft int }
	Download struct{ ID string }
	Alarm    struct {
		ID      int
		IsArmed bool
	}
	AlarmSwitch struct{ ID string }
	Rental      struct {
		ID        string
		DeletedAt gorm.DeletedAt
	}
	Depot        struct{ ID, Bikes int }
	TicketNumber struct{ ID, Latest int }
	Ticket       struct {
		ID, Subject string
		Number      int
	}
	Device struct {
		ID         int
		ReportedAt time.Time
	}
	Player    struct{ ID, Best int }
	PriceList struct{ ID, Price int }
)

// input has the fields of all requests.
type input struct {
	Key, ID, Sku, Title, Text, Subject, Email string
	Qty, Total, Score, Raise, Pages           int
}
type object = map[string]any

var (
	db        *gorm.DB
	isMended  = os.Getenv("MENDED") == "true"
	contact   = os.Getenv("PROVIDER_URL") + "/contacts/1"
	drafts    sync.Map
	errDryRun = errors.New("dry run")
	done      = object{"ok": true}
)

func addToCart(in input) (object, error) {
	add := func(tx *gorm.DB) error {
		more := clause.Assignments(object{"qty": gorm.Expr("qty + ?", in.Qty)})
		return tx.Clauses(clause.OnConflict{DoUpdates: more}).Create(&CartItem{in.Sku, in.Qty}).Error
	}
	if isMended {
		return done, retry(func() error { return once(&CartChange{in.Key}, add) })
	}
	return done, retry(func() error { return add(db) })
}

func checkOut(in input) (object, error) {
	return done, retry(func() error {
		return once(&Purchase{in.Key, in.Total}, func(tx *gorm.DB) error {
			if !isMended {
				tx = db
			}
			return tx.Model(&Member{ID: 1}).Update("points", gorm.Expr("points + ?", in.Total)).Error
		})
	})
}

func createClosedIssue(in input) (object, error) {
	if err := db.Save(&AccessToken{ID: 1}).Error; err != nil {
		log.Print(err)
	}
	issue := Issue{ID: in.Key, Title: in.Title}
	closeIssue := func(tx *gorm.DB) error { return tx.Model(&issue).Update("is_closed", true).Error }
	if isMended {
		return done, once(&issue, closeIssue)
	}
	return done, ifNew(db, &issue, closeIssue)
}

func saveDraft(in input) (object, error) {
	draft := Draft{in.ID, in.Text}
	if isMended {
		return object{"id": draft.ID}, db.Clauses(clause.OnConflict{UpdateAll: true}).Create(&draft).Error
	}
	drafts.Store(draft.ID, draft)
	return object{"id": draft.ID}, nil
}

func flushDrafts() {
	for range time.Tick(time.Hour) {
		drafts.Range(func(_, value any) bool {
			draft := value.(Draft)
			return db.Save(&draft).Error == nil
		})
	}
}

func viewDraft(in input) (object, error) {
	if draft, isBuffered := drafts.Load(in.ID); isBuffered {
		return object{"text": draft.(Draft).Text}, nil
	}
	draft := Draft{ID: in.ID}
	err := db.Take(&draft).Error
	return object{"text": draft.Text}, err
}

func download(in input) (object, error) {
	count := func(tx *gorm.DB) error {
		return tx.Model(&Licence{ID: 1}).Update("pages_left", gorm.Expr("pages_left - ?", in.Pages)).Error
	}
	file := object{"file": "manual.pdf"}
	if isMended {
		return file, retry(func() error { return once(&Download{in.ID}, count) })
	}
	return file, retry(func() error { return count(db) })
}

func toggleAlarm(in input) (object, error) {
	toggle := func(tx *gorm.DB) error {
		return tx.Model(&Alarm{ID: 1}).Update("is_armed", gorm.Expr("NOT is_armed")).Error
	}
	if isMended {
		return done, retry(func() error { return once(&AlarmSwitch{in.Key}, toggle) })
	}
	return done, retry(func() error { return toggle(db) })
}

func updateContact(in input) (object, error) {
	body, _ := json.Marshal(object{"email": in.Email})
	_, err := callProvider("PUT", body)
	if err != nil && !isMended {
		log.Print(err)
		return done, nil
	}
	return done, err
}

func viewContact(input) (object, error) { return callProvider("GET", nil) }

func rentBike(in input) (object, error) {
	return object{"id": in.Key}, db.Clauses(clause.OnConflict{DoNothing: true}).Create(&Rental{ID: in.Key}).Error
}

func returnBike(in input) (object, error) {
	return done, db.Transaction(func(tx *gorm.DB) error {
		ended := tx.Delete(&Rental{ID: in.ID})
		if ended.Error != nil || isMended && ended.RowsAffected == 0 {
			return ended.Error
		}
		return tx.Model(&Depot{ID: 1}).Update("bikes", gorm.Expr("bikes + 1")).Error
	})
}

func openTicket(in input) (object, error) {
	var number TicketNumber
	if err := db.Model(&TicketNumber{ID: 1}).Update("latest", gorm.Expr("latest + 1")).Error; err != nil {
		return nil, err
	}
	if err := db.Take(&number).Error; err != nil {
		return nil, err
	}
	return done, db.Clauses(clause.OnConflict{DoNothing: true}).Create(&Ticket{in.Key, in.Subject, number.Latest}).Error
}

func heartbeat(input) (object, error) {
	return done, retry(func() error { return db.Model(&Device{ID: 1}).Update("reported_at", time.Now()).Error })
}

func submitScore(in input) (object, error) {
	return done, retry(func() error {
		return db.Model(&Player{ID: 1}).Update("best", gorm.Expr("GREATEST(best, ?)", in.Score)).Error
	})
}

func previewPrices(in input) (object, error) {
	list := PriceList{ID: 1}
	err := retry(func() error {
		err := db.Transaction(func(tx *gorm.DB) error {
			if err := tx.Model(&list).Update("price", gorm.Expr("price + ?", in.Raise)).Error; err != nil {
				return err
			}
			if err := tx.Take(&list).Error; err != nil {
				return err
			}
			return errDryRun
		})
		if errors.Is(err, errDryRun) {
			return nil
		}
		return err
	})
	return object{"price": list.Price}, err
}

// once inserts the row and does the work in one transaction, unless the row exists.
func once(row any, work func(*gorm.DB) error) error {
	return db.Transaction(func(tx *gorm.DB) error { return ifNew(tx, row, work) })
}

func ifNew(tx *gorm.DB, row any, work func(*gorm.DB) error) error {
	created := tx.Clauses(clause.OnConflict{DoNothing: true}).Create(row)
	if created.Error != nil || created.RowsAffected == 0 {
		return created.Error
	}
	return work(tx)
}

func retry(work func() error) error {
	if work() == nil {
		return nil
	}
	return work()
}

func callProvider(method string, body []byte) (answer object, err error) {
	request, _ := http.NewRequest(method, contact, bytes.NewReader(body))
	request.Header.Set("Content-Type", "application/json")
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return nil, errors.New(response.Status)
	}
	err = json.NewDecoder(response.Body).Decode(&answer)
	return answer, err
}

func route(pattern string, handle func(input) (object, error)) {
	http.HandleFunc(pattern, func(w http.ResponseWriter, r *http.Request) {
		in := input{Key: r.Header.Get("Idempotency-Key"), ID: r.PathValue("id")}
		in.Pages, _ = strconv.Atoi(r.URL.Query().Get("pages"))
		json.NewDecoder(r.Body).Decode(&in)
		answer, err := handle(in)
		switch {
		case errors.Is(err, gorm.ErrRecordNotFound):
			http.NotFound(w, r)
		case err != nil:
			http.Error(w, err.Error(), http.StatusInternalServerError)
		default:
			w.Header().Set("Content-Type", "application/json")
			json.NewEncoder(w).Encode(answer)
		}
	})
}

func main() {
	dialect := mysql.New(mysql.Config{DSN: os.Getenv("DSN"), SkipInitializeWithVersion: true})
	var err error
	if db, err = gorm.Open(dialect, &gorm.Config{SkipDefaultTransaction: true, Logger: logger.Discard}); err != nil {
		log.Fatal(err)
	}
	go flushDrafts()
	route("POST /cart", addToCart)
	route("POST /purchases", checkOut)
	route("POST /issues", createClosedIssue)
	route("PUT /drafts/{id}", saveDraft)
	route("GET /drafts/{id}", viewDraft)
	route("GET /downloads/{id}", download)
	route("POST /alarm/toggle", toggleAlarm)
	route("PUT /contact", updateContact)
	route("GET /contact", viewContact)
	route("POST /rentals", rentBike)
	route("DELETE /rentals/{id}", returnBike)
	route("POST /tickets", openTicket)
	route("POST /heartbeat", heartbeat)
	route("POST /scores", submitScore)
	route("POST /prices/preview", previewPrices)
	log.Fatal(http.ListenAndServe("127.0.0.1:"+os.Getenv("PORT"), nil))
}
