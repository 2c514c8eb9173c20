import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Support
import Testing

@testable import Ledger

/// A school in all six services in which a boy has two parents. His father also has a daughter in the other class, or at another school.
struct RightsSchool: Sendable {
    let portal: SixPortal
    private let ids: [String: UUID]
    let today: Day = SchoolZone.moscow.day(of: Date())

    var school: String { id("demo").text }
    var boy: String { id("BOY").text }
    var fathersPage: String { "/identity/people/\(boy)/parents/\(id("FATHER").text)" }

    static func with(hasSisterHere: Bool = false, _ story: @escaping @Sendable (RightsSchool) async throws -> Void) async throws {
        try await SixPortal.with { portal in
            let offices: [String] = ["curator", "deputyHead", "accountant", "guard", "nurse"].map { "demo,HEAD,Зуева,Вера,f,\($0),," }
            let ids: [String: UUID] = try await portal.enrol([
                "school.csv": ["school,name,time_zone,modules", "demo,Школа № 1,Europe/Moscow,", "other,Школа № 2,Europe/Moscow,"],
                "classes.csv": ["school,class", "demo,5А", "demo,5Б", "other,5В"],
                "pupils.csv": [
                    "school,class,pupil_number,surname,given_name,gender,birth_date", "demo,5А,BOY,Агеев,Иван,m,2015-03-04",
                    "\(hasSisterHere ? "demo,5Б" : "other,5В"),GIRL,Агеева,Ева,f,2015-03-04",
                ],
                "guardians.csv": [
                    "pupil_number,guardian_number,relation,surname,given_name,gender", "BOY,MOTHER,мать,Агеева,Нина,f",
                    "BOY,FATHER,отец,Агеев,Илья,m", "GIRL,FATHER,отец,Агеев,Илья,m",
                ],
                "staff.csv": ["school,staff_number,surname,given_name,gender,role,class,subject"] + offices + [
                    "demo,TEACHER,Громова,Анна,f,classTeacher,5А,", "other,FAR,Горная,Вера,f,curator,,",
                    "other,FAR,Горная,Вера,f,classTeacher,5В,",
                ],
            ])
            try await story(RightsSchool(portal: portal, ids: ids))
        }
    }

    func id(_ name: String) -> UUID { ids[name] ?? UUID() }

    func browser(_ name: String) async throws -> Browser {
        try await portal.browser(of: id(name), kids: name == "MOTHER" ? [id("BOY")] : name == "FATHER" ? [id("BOY"), id("GIRL")] : [])
    }

    /// Sends a form that must be accepted, and lets all services hear of it.
    @discardableResult
    func send(as name: String, _ address: String, _ form: [String: String] = [:]) async throws -> String {
        let place: String = try await browser(name).submit(address, form)
        try await portal.carry()
        return place
    }

    func page(as name: String, _ address: String) async throws -> String {
        let seen: Browser.Seen = try await browser(name).get(address)
        try #require(seen.status == .ok, "\(address)")
        return seen.body
    }

    func rows<Value: Column & Sendable>(at service: String, _ query: SQL, as type: Value.Type) async throws -> [Value] {
        try await portal.six.member(service).database.rows(query, as: type)
    }

    func courtPaper(from: Day) -> [String: String] { ["from": from.iso, "document": "court", "number": "2-77/27", "dated": today.iso] }

    func endFathersRights() async throws { try await send(as: "HEAD", "\(fathersPage)/rights", courtPaper(from: today)) }

    func transferBoy() async throws {
        try await send(as: "MOTHER", "/identity/children/\(boy)/transfer", ["school": id("other").text, "class": id("В").text])
        for transfer in try await rows(at: "identity", "select id from transfer", as: UUID.self) {
            try await send(as: "FAR", "/identity/transfers/\(transfer.text)/confirmation", ["from": today.iso])
        }
    }

    func dismissTeacher() async throws {
        for role in try await rows(at: "identity", "select id from role_held where person_id = \(id("TEACHER"))", as: UUID.self) {
            try await send(as: "HEAD", "/identity/roles/\(role.text)/end")
        }
    }

    /// Returns the address of a new thread between the class teacher and a parent.
    func thread(with parent: String) async throws -> String {
        try await send(as: "TEACHER", "/notifier/messages", ["to": "guardians \(id("А").text) \(id(parent).text)", "text": "Здравствуйте"])
    }

    func topUp(_ roubles: Int) async throws {
        try await send(as: "HEAD", "/ledger/children/\(boy)/top-ups", ["id": UUID().text, "amount": "\(roubles)", "receipt": "\(roubles)"])
    }

    func payoutForm(_ roubles: Int) -> [String: String] {
        ["id": UUID().text, "amount": "\(roubles)", "way": "bank", "details": "Агеев Илья, счёт 40817810000000000001"]
    }

    /// Returns the boy's balance and what is held of it, in roubles, after checking the books.
    func money() async throws -> [Int] {
        let books: Database = portal.six.member("ledger").database
        try await expectNil(books.read { try VerifyBooks.firstDifference(in: $0) })
        return try await books.rows(
            "select unnest(array[balance / 100, held / 100]) from meals_account where person_id = \(id("BOY"))", as: Int.self)
    }
}
