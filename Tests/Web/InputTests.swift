import Directory
import Foundation
import HTTPTypes
import Kernel
import Support
import Testing

@testable import Web

private enum Kind: String, CaseIterable {
    case trip, play
}

private struct OutingInputs: Inputs {
    let title = Input.line("title", .verbatim("Title"), maximumLength: 10)
    let about = Input.text("about", .verbatim("About"), maximumLength: 20).or("")
    let places = Input.whole("places", .verbatim("Places"), in: 1...2000)
    let price = Input.sum("price", .verbatim("Price"), upTo: Money(roubles: 5000)).optional
    let kind = Input.choice("kind", .verbatim("Kind"), of: Kind.allCases).or(.trip)
    let period = PeriodInput(.day("from"), .day("until"), maximumDays: 7, mayBeOneDay: true)
    let account = Input.digits("account", count: 10)
    let starts = Input.time("starts")
    let pupils = Input.identifier("pupil").many
    let isPublic = Input.tick("public")
    let mark = Input.whole("mark-{row}", in: 2...5).optional
    let photo = Input.file("photo").optional
}

@Suite("A field that is declared once") struct InputTests {
    private let inputs = OutingInputs()
    private let visit: Visit

    init() throws {
        visit = Visit(
            viewer: Viewer(personID: UUID(), sessionID: UUID(), rightsNumber: 0, name: ""), isSignedIn: true, sections: [], closed: [],
            schools: [], language: .russian, now: try #require(Date(iso8601: "2026-11-20T09:00:00Z")), zone: .moscow, method: .post,
            path: "/", head: [:], subject: .oneself, wantsJSON: false, address: "", device: nil, parameters: [:],
            queryItems: Form(encoded: "places=many&saved=1&kind=play"), body: Data(),
            catalogue: try Pages(nil, prefix: "/test").catalogue)
    }

    private func reader(_ values: [String: String]) -> FormReader { FormReader(Form(values: values.mapValues { [$0] }), for: visit) }

    private func read<Value>(_ input: Input<Value>, _ text: String) -> Value? { reader([input.name: text])[input] }

    private func errors(_ body: () throws -> Void) -> [String: String] {
        #expect(throws: FieldErrors.self, performing: body)?.messages ?? [:]
    }

    @Test(
        "a sum is read as people type it",
        arguments: [
            ("200 руб", 20000), ("17.5 р", 1750), ("1\u{a0}200,00 ₽", 120_000), ("200р.", 20000), ("3 РУБЛЯ", 300),
            ("17 руб. 5 коп.", 1705),
            ("17 р 50 к", 1750), ("200 p", 20000),
        ])
    func sums(text: String, kopecks: Int64) { expectEqual(read(inputs.price, text), Money(kopecks: kopecks)) }

    @Test(
        "what only looks like a sum is refused with the range",
        arguments: ["200 $", "2 тыс", "50 коп", "17 р 50", "17,5 р 50 к", "р", "0", "-5", "5001", "nan", "17 р 500 к"])
    func noSums(text: String) {
        let said = errors { _ = try reader(["price": text]).read(inputs.price) }
        expectEqual(said, ["price": "Укажите сумму больше нуля и не больше 5000\u{a0}₽."])
    }

    @Test("numbers, days and times are read in their ordinary spellings, and nothing else is") func spellings() {
        #expect(["1577-720-574", "№ 1577 720 574", "1577–720–574"].allSatisfy { read(inputs.account, $0) == "1577720574" })
        #expect(["1577-720-57", "1577720574а", "١٥٧٧٧٢٠٥٧٤"].allSatisfy { read(inputs.account, $0) == nil })
        #expect([" 1200 ", "1\u{a0}200", "+1200"].allSatisfy { read(inputs.places, $0) == 1200 })
        #expect(["1 2", "12.5", "0", "-9223372036854775808", "99999999999999999999"].allSatisfy { read(inputs.places, $0) == nil })
        #expect(["2026-11-20", "20.11.2026", "20 ноября 2026 г."].allSatisfy { read(inputs.period.first, $0) == Day("2026-11-20") })
        #expect(["9999-12-31", "31.02.2026", "03/04/2026", "46346"].allSatisfy { read(inputs.period.first, $0) == nil })
        #expect(["8:30", "08.30", "8-30", "8 30"].allSatisfy { read(inputs.starts, $0) == TimeOfDay("08:30") })
    }

    @Test("a day beyond the range is refused with the range", arguments: ["9999-12-31", "31.12.9999", "0026-11-20"])
    func farDay(text: String) {
        let said = errors { _ = try reader(["from": text]).read(inputs.period.first) }
        expectEqual(said, ["from": "Слишком далёкая дата: принимаются годы с 1900 по 2199."])
    }

    @Test("a refused form asks for the files that it had brought") func lostFiles() {
        func said(files count: Int, _ errors: FieldErrors) -> String? {
            let files = Array(repeating: FormFile(name: "справка.pdf", content: Data([1])), count: count)
            return FormRenderer(for: visit, typed: Form(values: [:], files: ["photo": files]), errors: errors).field(inputs.photo).wrong
        }
        let elsewhere = FieldErrors(inputs.title, "Нет.")
        let own = FieldErrors(inputs.photo, "Велик.")
        expectNil(said(files: 0, elsewhere))
        expectEqual(said(files: 1, elsewhere), "Приложите файл ещё раз: браузер его не запомнил.")
        expectEqual(said(files: 1, own), "Велик.")
        expectEqual(said(files: 2, own), "Велик. Приложите файлы ещё раз: браузер их не запомнил.")
    }

    @Test("a text is tidied before its letters are counted") func texts() {
        expectEqual(read(inputs.title, "  В \t\r\n музей\u{7}   "), "В музей")
        expectEqual(read(inputs.about, " раз\r\nдва\rтри \n"), "раз\nдва\nтри")
        expectEqual(read(.secret("key", maximumLength: 5), " a  b"), " a  b")
    }

    @Test("a tick is what the page or a program says of it") func ticks() {
        #expect(["yes", "on", "true", "1"].allSatisfy { read(inputs.isPublic, $0) == true })
        #expect(["", "no", "false", "0"].allSatisfy { read(inputs.isPublic, $0) == false })
        expectEqual(reader([:])[inputs.isPublic], false)
        expectNil(read(inputs.isPublic, "perhaps"))
    }

    @Test("all that is wrong is told at once") func allAtOnce() {
        let form = reader(["title": "одиннадцать", "kind": "race", "from": "2026-11-20", "until": "2026-11-19"])
        let said = errors {
            _ = try form.read(inputs.title, inputs.about, inputs.places, inputs.kind, inputs.period, besides: FieldErrors(["form": "Нет."]))
        }
        expectEqual(
            said,
            [
                "title": "Напишите не больше 10 знаков.", "places": "Целое число от 1 до 2000.", "kind": "Выберите из списка.",
                "until": "Последний день раньше первого.", "form": "Нет.",
            ])
    }

    @Test("what may be empty has its default") func defaults() throws {
        let (about, price, kind, period, pupils) = try reader(["price": " ", "from": "2026-11-20"])
            .read(inputs.about, inputs.price, inputs.kind, inputs.period, inputs.pupils)
        expect(about == "" && price == nil && kind == .trip && pupils.isEmpty)
        expectEqual(period, visit.today...visit.today)
        expectNil(reader(["from": "2026-11-20", "until": "2026-11-28"])[inputs.period])
    }

    @Test("a check, a conversion and a sentence of one's own apply in their order") func rules() {
        let near = Input.day("day").within(days: -1...42)
        #expect(read(near, "2027-01-01") != nil)
        expectEqual(
            errors { _ = try reader(["day": "2027-01-02"]).read(near) },
            ["day": "Укажите день с 19\u{a0}ноября 2026 по 1\u{a0}января 2027."])
        let kind = Input.line("kind", maximumLength: 4).ifEmpty(.verbatim("Empty"))
            .converted(.verbatim("Unknown"), read: Kind.init(rawValue:), written: \.rawValue)
        expectEqual(read(kind, "play"), .play)
        expectEqual(["", "race"].map { text in errors { _ = try reader(["kind": text]).read(kind) }["kind"] }, ["Empty", "Unknown"])
        expectEqual(errors { _ = try reader(["kind": "too long"]).read(kind.explained(.verbatim("One"))) }, ["kind": "One"])
    }

    @Test("a raw text is what was sent, and an empty one differs from none") func raw() {
        let form = reader(["to": " a  b ", "again": ""])
        expectEqual(form[Input.raw("to")], " a  b ")
        expectEqual(form[Input.raw("to", isTrimmed: true, cutTo: 3)], "a  ")
        expectEqual(form[Input.raw("again")], "")
        expectNil(form[Input.raw("why")])
    }

    @Test("a line can keep the spaces within it") func spaces() {
        expectEqual(read(Input.line("number", maximumLength: 10, keepsSpaces: true), " 17  A "), "17  A")
    }

    @Test("the rows of a table are found, and each has its own error") func rows() {
        let form = reader(["mark-a": "5", "mark-b": "6", "mark-c": "", "marker": "2"])
        var errors = FieldErrors()
        expectEqual(form.rows(of: inputs.mark).map { form.read(inputs.mark.row($0), noting: &errors) }, [5, nil, nil])
        expectEqual(Array(errors.messages.keys), ["mark-b"])
    }

    @Test("a query that cannot be read is as good as absent") func queries() {
        expectNil(visit.query(inputs.places))
        expectEqual(visit.query(inputs.kind), .play)
        #expect(visit.isAsked(.saved) && !visit.isAsked(inputs.isPublic))
    }

    @Test("a fresh page shows what is stored; a refused one what was typed, with its error") func drawn() {
        let fresh = FormRenderer(for: visit, typed: nil)
        expectEqual(fresh.field(inputs.price, Money(kopecks: 1750)), .money("price", "Price", value: "17,50"))
        expectEqual(fresh.field(inputs.title), .text("title", "Title", autocomplete: "off", most: 10, isRequired: true))
        expectEqual(fresh.field(inputs.kind).value, "trip")
        let one = UUID()
        let other = UUID()
        let typed = Form(values: ["price": ["много"], "teacher": [other.uuidString], "key": ["secret"]])
        let again = FormRenderer(for: visit, typed: typed, errors: FieldErrors(inputs.price, "Нет."))
        expectEqual(again.field(inputs.price, Money(kopecks: 1750)), .money("price", "Price", value: "много", wrong: "Нет."))
        expectEqual(again.field(.identifier("teacher"), one, among: [(one, "А"), (other, "Б")]).value, other.text)
        expectEqual(again.field(.secret("key", maximumLength: 9)).value, "")
    }

    @Test("what a field shows is read back as the same value", arguments: 1...3) func roundTrip(seed: Int) {
        var random = SeededGenerator(seed: seed)
        let sum = Input.sum("sum", in: -Money.mostWritten...Money.mostWritten)
        for _ in 0..<200 {
            let money = Money(
                kopecks: Int64.random(in: -100_000_000_000...100_000_000_000, using: &random) >> Int.random(in: 0...36, using: &random))
            expectEqual(read(sum, sum.text(of: money, for: visit)), money)
            let day = Day.range.lowerBound + Int.random(in: 0...100_000, using: &random)
            expectEqual(read(inputs.period.first, inputs.period.first.text(of: day, for: visit)), day)
        }
    }

    @Test("OpenAPI describes every input of a route, and which of them are required") func described() throws {
        var book = RouteBook(service: "test")
        let week = Input.day("week").inQuery
        book.post("/test/outings", .seeHome, about: .oneself, inputs: inputs.and(Input.saved, inputs.starts.conditional, week)) { _ in
            .noContent
        }
        book.get("/test/outings", .seeHome, about: .oneself, inputs: inputs.places) { _ in .noContent }
        let json = OpenAPIDocument(book, publicAddress: "https://school.test", isFull: true).json
        func at(_ value: Any?, _ path: String...) -> Any? { path.reduce(value) { ($0 as? [String: Any])?[$1] } }
        let route = at(try JSONSerialization.jsonObject(with: json), "paths", "/test/outings")
        let schema = at(route, "post", "requestBody", "content", "multipart/form-data", "schema")
        let names = try #require(at(schema, "properties") as? [String: Any]).keys.sorted().joined(separator: " ")
        expectEqual(names, "about account from kind photo places price public pupil saved starts title until")
        expectEqual(at(schema, "required") as? [String], ["account", "from", "places", "title"])
        expectEqual(at(schema, "properties", "kind", "enum") as? [String], ["trip", "play", ""])
        let ofPost = try #require(at(route, "post", "parameters") as? [Any])
        expectEqual(ofPost.compactMap { at($0, "name") as? String }, ["week", "Origin"])
        expectEqual(at(schema, "properties", "title", "maxLength") as? Int, 10)
        expectEqual(at(schema, "properties", "pupil", "type") as? String, "array")
        expectEqual(at(schema, "patternProperties", "^mark-.+$", "description") as? String, "a whole number from 2 to 5")
        let parameter = try #require((at(route, "get", "parameters") as? [Any])?.first)
        expectEqual(at(parameter, "schema", "description") as? String, "a whole number from 1 to 2000")
        expectNil(at(parameter, "required"))
    }
}
