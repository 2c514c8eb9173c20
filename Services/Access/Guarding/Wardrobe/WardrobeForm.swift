import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The attendant takes a coat or gives it back, and says how many hooks there are.
struct WardrobeForm {
    static let who = Input.lookup("who", .tr("Card or name"), hint: .tr("The first time it gives a hook, the next time it frees it."))
    static let hooks = Input.whole("hooks", .tr("How many hooks there are"), in: 1...Wardrobe.maximumHooks)

    let database: Database

    func touch(_ visit: Visit) async throws -> Answer {
        let school = try visit.uuid("school")
        let typed = try await visit.formReader().read(Self.who)
        let now = visit.now
        let today = visit.today
        let nobody = FieldErrors(Self.who, visit.tr("Nobody here has this card or name."))
        let several = FieldErrors(
            Self.who, visit.tr("Several people are called so: write the full name, or use the card."))
        let full = FieldErrors(Self.who, visit.tr("All hooks are taken."))
        let (person, touched) = try await database.transaction { tx -> (UUID, Wardrobe.Touched) in
            let wardrobe = Wardrobe(school: school)
            switch try Reader.find(typed, at: school, on: today, in: tx) {
            case .reader(let reader): return (reader.id, try wardrobe.touch(reader.id, at: now, in: tx))
            case .several(let holders) where typed.contains(where: \.isNumber):
                throw FieldErrors(Self.who, visit.question(aboutCardsOf: holders))
            case .several: throw several
            case .stoppedCard(let holder, let status): throw FieldErrors(Self.who, visit.refusal(ofCard: status, of: holder))
            case .schoolClass, .nobody:
                // Whoever has left the school takes his coat along.
                guard let gone = UUID(uuidString: typed), try wardrobe.coats(in: tx).contains(where: { $0.person == gone })
                else { throw nobody }
                return (gone, try wardrobe.touch(gone, at: now, in: tx))
            }
        }
        switch touched {
        case .hung(let hook):
            return .seeOther(
                Routes.address("/access/schools/{school}/wardrobe", school, query: ["who": person, "done": "hung", "hook": hook]))
        case .gone(let hook):
            return .seeOther(
                Routes.address("/access/schools/{school}/wardrobe", school, query: ["who": person, "done": "gone", "hook": hook]))
        case .full: throw full
        }
    }

    func set(_ visit: Visit) async throws -> Answer {
        let school = try visit.uuid("school")
        let hooks = try await visit.formReader().read(Self.hooks)
        try await database.transaction { tx in try Wardrobe(school: school).set(hooks: hooks, in: tx) }
        return .seeOther(Routes.address("/access/schools/{school}/wardrobe", school))
    }

    func add(to book: inout RouteBook) {
        let form = self
        let database = database
        let school = RouteSubject.school(parameter: "school")
        let path = "/access/schools/{school}/wardrobe"
        book.page(path, .watchGate, about: school, inputs: WardrobePage.query) { try await WardrobePage(for: $0, database) }
        let again: @Sendable (Visit, FieldErrors) async throws -> WardrobePage = { try await WardrobePage(for: $0, database, errors: $1) }
        book.form(path, .watchGate, about: school, inputs: Self.who, again: again) { try await form.touch($0) }
        book.form(path + "/hooks", .watchGate, about: school, inputs: Self.hooks, again: again) { try await form.set($0) }
    }
}
