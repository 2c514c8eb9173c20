import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// A child or one of the staff has no card with him: the guard finds him by name or class and lets him in or out (BY-09).
struct ByHandPage: Page {
    struct Way: Encodable, Sendable, Equatable {
        let value: String
        let title: String
    }

    struct Somebody: Encodable, Sendable, Equatable {
        let id: String
        let name: String
        /// Since when the person is inside, «в школе с 8:09»; nil if outside.
        let state: String?
        let ways: [Way]
        /// The URL where a pupil gets a temporary card; nil for staff.
        let cards: String?
        var pupilPage: String?
    }

    static let template = "visitors/by-hand"
    let title: String
    let section = "by-hand"
    let school: String
    /// The confirmation of the passage just recorded.
    let done: String?
    let who: Field
    let time: Field
    /// The time of a passage that is recorded afterwards: `08:10`.
    let at: String?
    /// The choice of the guard's building; nil at a school with one.
    let buildings: Field?
    /// The ID of the chosen building.
    let building: String?
    let found: [Somebody]
}

extension ByHandPage {
    struct Query: Inputs {
        let who = Input.lookup("who", .tr("Name or class")).assisted(type: "search")
        let at = ByHandForm.inputs.at
        let building: Input<UUID?> = ByHandForm.inputs.building
        let done = Input.choice("done", of: EnterByHand.Outcome.allCases)
        let person = Input.identifier("person")
    }

    static let query = Query()

    init(for visit: Visit, _ database: Database) async throws {
        let school = try visit.uuid("school")
        let search = Search(Self.query.who, for: visit)
        let asked = search.text ?? ""
        let today = visit.today
        let last = visit.query(Self.query.person)
        let read = try await database.read { tx in
            (
                found: asked.isEmpty ? nil : try Reader.find(asked, at: school, on: today, in: tx),
                last: try last.flatMap { try Reader.these([$0], at: school, on: today, in: tx)[$0] },
                inside: try PeopleInside(at: school, on: today, now: visit.now, in: tx),
                entered: try Presence.inside(school: school, on: today, in: tx),
                buildings: try Directory.school(school, in: tx)?.buildings ?? []
            )
        }
        let people: [Reader] =
            switch read.found {
            case .reader(let one), .stoppedCard(let one, _): [one]
            case .several(let all), .schoolClass(_, let all): all
            case .nobody, nil: []
            }
        let here = people.filter { !$0.hasLeft }
        if here.count == 1, here[0].isPupil { visit.looks(at: here[0].id) }
        var errors = FieldErrors()
        let earlier: TimeOfDay? = visit.queryReader.read(Self.query.at, noting: &errors)
        title = visit.tr("Without a card")
        self.school = school.text
        done = Self.done(visit, read.last)
        var refusal = here.isEmpty && !asked.isEmpty ? visit.tr("Nobody at the school is called so.") : nil
        if case .stoppedCard(let holder, let status) = read.found { refusal = visit.refusal(ofCard: status, of: holder) }
        who = search.field(nothingFound: refusal)
        time = FormRenderer(for: visit, typed: visit.queryReader.form, errors: errors).field(Self.query.at)
        at = earlier?.iso
        let asksFor: UUID? = visit.query(Self.query.building)
        let chosen: UUID? = read.buildings.first { $0.id == asksFor }?.id
        let choices: [(UUID?, String)] = read.buildings.map { ($0.id, $0.name) }
        building = chosen?.text
        buildings =
            choices.isEmpty
            ? nil
            : FormRenderer(for: visit, typed: nil)
                .field(Self.query.building, chosen, among: choices, blank: visit.tr("where the pupil's class learns"))
        let into = Way(value: "entered", title: visit.tr("Let in"))
        let out = Way(value: "left", title: visit.tr("Goes out"))
        let shown = errors.messages.isEmpty ? here : []
        found = shown.map { person -> Somebody in
            let since = read.inside.since[person.id]
            // Where he is now says nothing of an earlier hour. Where the gates and the sightings differ, either passage may be missing.
            let isCertain: Bool = earlier == nil && (since == nil) == (read.entered[person.id] == nil)
            let ways = isCertain ? [since == nil ? into : out] : [into, out]
            let isOwnPupil: Bool = person.isPupil && !person.isFinishingDay
            return Somebody(
                id: person.id.text, name: visit.name(person),
                state: read.inside.state(of: person.id, for: visit), ways: ways,
                cards: isOwnPupil ? Routes.address("/access/children/{child}/cards", person.id) : nil,
                pupilPage: isOwnPupil ? Routes.address("/identity/people/{person}", person.id) : nil)
        }
    }

    private static func done(_ visit: Visit, _ person: Reader?) -> String? {
        guard let person, !person.hasLeft else { return nil }
        let name = visit.name(person)
        return switch visit.query(query.done) {
        case .entered: visit.tr("Written down, came in: %@.", name)
        case .left: visit.tr("Written down, went out: %@.", name)
        case .known: visit.tr("This was written down already: %@.", name)
        case nil: nil
        }
    }
}
