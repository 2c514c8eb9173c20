import Directory
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// The attendant's page: a card, a hook.
struct WardrobePage: Page {
    struct Row: Encodable, Sendable, Equatable {
        let hook: Int
        let name: String
        let person: String
        let since: String
        /// Hangs there since an earlier day.
        let isForgotten: Bool
    }

    static let template = "wardrobe/show"
    let title: String
    let section = "gate"
    let address: String
    /// The hook of whoever has just been here, in large.
    let hook: String?
    let said: String?
    let who: Field
    let count: String
    let coats: [Row]
    let hasCoats: Bool
    let hooksAddress: String
    let hooks: Field
}

extension WardrobePage {
    init(for visit: Visit, _ database: Database, wrong: FieldErrors = FieldErrors()) async throws {
        let school = try visit.uuid("school")
        let typed: Form? = try await wrong.messages.isEmpty ? nil : visit.form()
        let last = visit.query("who").flatMap(UUID.init(uuidString:))
        let read = try await database.read { tx in
            let wardrobe = Wardrobe(school: school)
            let coats = try wardrobe.coats(in: tx)
            // Whom the address names is read only where he is of this school.
            let named = try last.flatMap { try Reader.isOrWas($0, at: school, in: tx) ? [$0] : nil } ?? []
            let people = try Reader.these(coats.map(\.person) + named, at: school, in: tx)
            return (coats: coats, hooks: try wardrobe.hooks(in: tx), people: people)
        }
        title = visit.tr("Wardrobe")
        address = "/access/schools/\(school.text)/wardrobe"
        let name = last.flatMap { read.people[$0] }.map(visit.name)
        hook = name == nil ? nil : visit.query("hook").flatMap { Int($0) }.map { "\($0)" }
        said = name.map { visit.query("done") == "gone" ? visit.tr("The coat goes: %@", $0) : visit.tr("Hangs here: %@", $0) }
        who = .text(
            "who", visit.tr("Card or name"), value: wrong["who"] == nil ? "" : typed?["who"] ?? "",
            hint: visit.tr("The first time it gives a hook, the next time it frees it."), wrong: wrong["who"], autocomplete: "off",
            isRequired: true, isFocused: true)
        count = visit.tr("%@ of %@ hooks are taken", read.coats.count, read.hooks)
        coats = read.coats.map { coat in
            Row(
                hook: coat.hook, name: read.people[coat.person].map(visit.name) ?? visit.tr("without a name"), person: coat.person.text,
                since: visit.format.moment(coat.since, now: visit.now), isForgotten: visit.zone.day(of: coat.since) < visit.today)
        }
        hasCoats = !read.coats.isEmpty
        hooksAddress = "\(address)/hooks"
        hooks = .text(
            "hooks", visit.tr("How many hooks there are"), value: typed?["hooks"] ?? "\(read.hooks)", wrong: wrong["hooks"],
            autocomplete: "off",
            inputMode: "numeric", isRequired: true)
    }
}

struct WardrobeForm {
    let database: Database

    func touch(_ visit: Visit) async throws -> Answer {
        let (school, typed, now) = (try visit.uuid("school"), try await visit.form()["who"] ?? "", visit.now)
        let nobody = FieldErrors(["who": visit.tr("Nobody here has this card or name.")])
        let several = FieldErrors(["who": visit.tr("Several people are called so: write surname and name.")])
        let full = FieldErrors(["who": visit.tr("All hooks are taken.")])
        let (person, touched) = try await database.transaction { tx -> (UUID, Wardrobe.Touched) in
            let wardrobe = Wardrobe(school: school)
            switch try Reader.find(typed, at: school, in: tx) {
            case .reader(let reader): return (reader.id, try wardrobe.touch(reader.id, at: now, in: tx))
            case .several: throw several
            case .schoolClass, .nobody:
                // Whoever has left the school takes his coat along.
                guard let gone = UUID(uuidString: typed), try wardrobe.coats(in: tx).contains(where: { $0.person == gone })
                else { throw nobody }
                return (gone, try wardrobe.touch(gone, at: now, in: tx))
            }
        }
        let there = "/access/schools/\(school.text)/wardrobe?who=\(person.text)"
        switch touched {
        case .hung(let hook): return .seeOther("\(there)&done=hung&hook=\(hook)")
        case .gone(let hook): return .seeOther("\(there)&done=gone" + (hook.map { "&hook=\($0)" } ?? ""))
        case .full: throw full
        }
    }

    func set(_ visit: Visit) async throws -> Answer {
        let (school, form) = (try visit.uuid("school"), try await visit.form())
        guard let hooks = Int((form["hooks"] ?? "").trimmingCharacters(in: .whitespaces)), (1...Wardrobe.mostHooks).contains(hooks) else {
            throw FieldErrors(["hooks": visit.tr("Write a number, from 1 to 5000.")])
        }
        try await database.transaction { tx in try Wardrobe(school: school).set(hooks: hooks, in: tx) }
        return .seeOther("/access/schools/\(school.text)/wardrobe")
    }

    func add(to book: inout RouteBook) {
        let (form, database, school) = (self, database, RouteSubject.school(parameter: "school"))
        let path = "/access/schools/{school}/wardrobe"
        book.page(path, .watchGate, about: school) { try await WardrobePage(for: $0, database) }
        book.form(path, .watchGate, about: school, again: { try await WardrobePage(for: $0, database, wrong: $1) }) {
            try await form.touch($0)
        }
        book.form(path + "/hooks", .watchGate, about: school, again: { try await WardrobePage(for: $0, database, wrong: $1) }) {
            try await form.set($0)
        }
    }
}
