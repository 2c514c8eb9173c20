import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Support
import Tables
import Testing

@testable import Identity

/// The second school's curator, who is its secretary and director too, at her browser. She uses every code and password that she gets.
struct OtherOffice {
    enum Act: CaseIterable {
        case pupilList, parentList, staffList, oneRoster, entry, appointment, role, correction
        case invitation, reset, merging, order, leaving, transfer
    }

    struct Person: Sendable {
        let id: UUID
        let kind: String
        let number: String
        let name: PersonName
        let birth: String

        var cells: String { "\(number),\(name.surname),\(name.given),\(name.patronymic ?? ""),f" }
        var fields: [String: String] {
            [
                "number": number, "surname": name.surname, "given": name.given, "patronymic": name.patronymic ?? "", "gender": "female",
                "birth": birth,
            ]
        }
    }

    let browser: Browser
    var dice: SeededGenerator
    /// Those that she can enter.
    private(set) var accounts: Set<UUID>
    /// What the school has accepted at least once.
    private(set) var succeeded: Set<Act> = []
    private(set) var trail: [String] = []
    private let school: School
    private let id: UUID
    private let classes: [UUID]
    private let foreign: [Person]
    private var own: [Person] = []
    private var path: String { "/identity/schools/\(id.text)" }

    init(_ school: School, _ client: TestClient, foreign: [Person], seed: Int) async throws {
        (self.school, self.foreign, dice) = (school, foreign, SeededGenerator(seed: seed))
        browser = try await school.signedIn("X1", at: client)
        id = try await school.place(coded: "other")
        classes = try await [school.classID("7А"), school.classID("8А")]
        accounts = [try await school.id("X1")]
    }

    /// Everybody who has or had to do with a school.
    static func people(of school: UUID, _ database: Database) async throws -> [Person] {
        try await database.read { transaction in
            try transaction.records(
                """
                select id, kind, coalesce(roster_number, '') as number, surname, given_name, patronymic,
                    coalesce(birth_on::text, '2013-01-01') as birth
                from person where merged_into is null and id in (
                    select person_id from pupil where school_id = \(school) union select person_id from role_held where school_id = \(school)
                    union select guardian_id from guardianship join pupil on person_id = child_id where school_id = \(school))
                order by roster_number, search_name, id
                """
            ) { try Person(id: $0["id"], kind: $0["kind"], number: $0["number"], name: $0.name(), birth: $0["birth"]) }
        }
    }

    /// Tries with other people until the school accepts it, a few times.
    mutating func perform(_ act: Act) async throws {
        own = try await Self.people(of: id, school.database)
        for _ in 1...25 where try await attempt(act) {
            succeeded.insert(act)
            break
        }
        for account in accounts where act == .appointment || act == .role { try await school.acceptOffers(of: account) }
    }

    private mutating func attempt(_ act: Act) async throws -> Bool {
        switch act {
        case .pupilList, .parentList, .staffList: return try await load("list.csv", Data(list(act).utf8))
        case .oneRoster: return try await load("school.zip", oneRoster())
        case .entry: return try await enter()
        case .appointment:
            let fields = ["number": pick(foreign).number, "from": pick(["", "demo"]), "role": "librarian"]
            return try await post(path + "/appointment", fields.filter { $0 != ("from", "") })
        case .role: return try await post(page(anybody(), "roles"), ["school": id.text, "role": pick(["nurse", "deputyHead"])])
        case .correction: return try await post(page(anybody(), "data"), alias().fields)
        case .invitation: return try await invite()
        case .reset: return try await reset()
        case .merging: return try await post(page(anybody("guardian"), "merging/\(anybody("guardian").id.text)"))
        case .order: return try await order()
        case .leaving:
            let pupil = anybody("pupil")
            _ = try await post(page(pupil, "leaving"))
            return try await post("\(path)/leavers/\(pupil.id.text)/return")
        case .transfer: return try await transfer()
        }
    }

    // MARK: Chance

    private mutating func pick<T>(_ all: [T]) -> T { all[dice.below(all.count)] }

    private mutating func anybody(_ kind: String? = nil) -> Person { pick((own + foreign).filter { kind == nil || $0.kind == kind }) }

    /// The number of one of the first school's people, with his own name or with that of another.
    private mutating func alias(_ kind: String? = nil) -> Person {
        let numbered = pick(dice.chance(20) ? foreign : foreign.filter { kind == nil || $0.kind == kind })
        let named = dice.chance(60) ? numbered : pick(foreign)
        return Person(id: numbered.id, kind: numbered.kind, number: numbered.number, name: named.name, birth: named.birth)
    }

    // MARK: Acts

    private func page(_ person: Person, _ rest: String) -> String { "/identity/people/\(person.id.text)/\(rest)" }

    private mutating func send(_ address: String, _ form: [String: String]) async throws -> Browser.Seen {
        let seen = try await browser.post(address, form)
        trail.append("\(address) \(form): \(seen.status.code)")
        #expect(seen.status.code < 500 && seen.location?.hasPrefix("/identity/sign-in") != true, "\(trail.suffix(2))")
        return seen
    }

    private mutating func post(_ address: String, _ form: [String: String] = [:]) async throws -> Bool {
        try await send(address, form).status.code < 400
    }

    private mutating func list(_ act: Act) -> String {
        let names = "surname,given_name,patronymic,gender"
        var head = ""
        var rows = [String]()
        for _ in 1...3 {
            let place = dice.chance(85) ? "other" : "demo"
            switch act {
            case .pupilList:
                let pupil = alias("pupil")
                head = "school,class,pupil_number,\(names),birth_date"
                rows.append("\(place),\(pick(["7А", "8А"])),\(pupil.cells),\(pupil.birth)")
            case .parentList:
                head = "pupil_number,guardian_number,\(names),phone,email"
                rows.append("\(anybody("pupil").number),\(alias("guardian").cells),+7916000000\(1 + dice.below(4)),office@example.org")
            default:
                head = "school,staff_number,\(names),role,email"
                rows.append("\(place),\(alias("staff").cells),\(pick(["librarian", "deputyHead"])),office@example.org")
            }
        }
        return ([head] + rows).joined(separator: "\n")
    }

    private mutating func oneRoster() async throws -> Data {
        let pupil = alias("pupil")
        let parent = alias("guardian")
        let teacher = alias("staff")
        let users = [(pupil, "student", parent.id.text), (parent, "parent", ""), (teacher, "teacher", "")].map { person, role, agent in
            "\(person.id.text),\(role),\(person.name.given),\(person.name.surname),\(person.number),\(agent),07\n"
        }
        let files = [
            ("manifest.csv", "propertyName,value\noneroster.version,1.1\n"),
            ("users.csv", "sourcedId,role,givenName,familyName,identifier,agentSourcedIds,grades\n" + users.joined()),
            ("demographics.csv", "sourcedId,birthDate,sex\n\(pupil.id.text),\(pupil.birth),female\n"),
        ]
        trail += users
        return try await ZipWriter.zip(files.map { ($0, Data($1.utf8)) })
    }

    private mutating func load(_ name: String, _ content: Data) async throws -> Bool {
        trail.append(String(bytes: content, encoding: .utf8) ?? name)
        let brought = try await browser.post(path + "/lists", [:], file: "file", named: name, content)
        // Chance may name one person twice in a ZIP.
        if brought.status == .unprocessableContent, brought.body.contains("sourcedId") { return false }
        let form = ["complete": dice.chance(20) ? "yes" : "", "renumber": pick(["yes", ""]), "leaving": "1"]
        return try await post(#require(brought.location), form)
    }

    private mutating func enter() async throws -> Bool {
        var isEntered = false
        for (kind, address) in [
            ("pupil", path + "/pupils/new"), ("staff", path + "/staff/new"), ("guardian", page(anybody("pupil"), "parents")),
        ] {
            let person = alias(kind)
            var form = person.fields.merging(["namesake": pick(["other", person.id.text]), "role": "nurse"]) { $1 }
            if kind == "pupil" { form["class"] = pick(classes).text }
            if dice.chance(50) { form["number"] = nil }
            isEntered = try await post(address, form) || isEntered
        }
        return isEntered
    }

    private mutating func invite() async throws -> Bool {
        let pupil = anybody("pupil")
        let before = accounts.count
        for (address, person) in classes.map({ ("/identity/classes/\($0.text)", pupil) }) + [(path, anybody("staff"))] {
            let sheets = try await send(address + "/invitations", ["only": person.id.text]).body
            for code in sheets.matches(of: /sheet-number">([^<]+)/).map({ String($0.output.1) }) {
                let registration = school.registration(code: code, login: "guest-\(accounts.count)", at: Date())
                if case .registered(let account, _) = try await school.register(registration) { accounts.insert(account) }
            }
        }
        return accounts.count > before
    }

    private mutating func reset() async throws -> Bool {
        let person = anybody()
        _ = try await post(page(person, "second-factor/end"))
        guard try await post(page(person, "password")) else { return false }
        accounts.insert(person.id)
        return true
    }

    private mutating func order() async throws -> Bool {
        let pupil = anybody("pupil")
        let today = SchoolZone.moscow.day(of: Date()).iso
        let order = [
            "kind": pick([OrderKind.enrolment, .otherClass, .leaving]).rawValue, "pupil": pupil.id.text, "class": pick(classes).text,
            "namesake": pick(["other", pupil.id.text]), "order": "\(trail.count)", "signed": today, "effective": today,
            "reason": "familysWish",
        ]
        return try await post(path + "/orders/new", pupil.fields.merging(order) { $1 })
    }

    /// Each of her accounts asks to move a child into her school, and she confirms it.
    private mutating func transfer() async throws -> Bool {
        let child = anybody("pupil").id
        let target = pick(classes)
        let outbox = school.outbox
        for account in accounts {
            let wish = AskTransfer(childID: child, classID: target, by: account, now: Date())
            do {
                let transfer = try await school.database.transaction { try wish.run(in: $0, outbox) }
                return try await post("/identity/transfers/\(transfer.text)/confirmation")
            } catch is TransferRefused {
                continue
            }
        }
        return false
    }
}
