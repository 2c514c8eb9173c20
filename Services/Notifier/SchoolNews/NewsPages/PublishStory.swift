import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The handlers that publish and withdraw news stories.
struct PublishStory: Sendable {
    /// In whose name news is published.
    enum Sender: Sendable {
        case school(UUID)
        /// An authority, whose name is typed.
        case body(Publisher.Kind)

        init?(_ text: String) {
            if let school = UUID(uuidString: text) {
                self = .school(school)
            } else if let kind = Publisher.Kind(rawValue: text), kind != .organisation {
                self = .body(kind)
            } else {
                return nil
            }
        }

        var text: String {
            switch self {
            case .school(let id): id.text
            case .body(let kind): kind.rawValue
            }
        }
    }

    struct Fields: Inputs {
        /// The publisher; if omitted, the author's first school.
        let sender = Input.line("from", .tr("In whose name"), maximumLength: 36)
            .converted(.tr("Choose one."), read: { Sender($0) }, written: { $0.text }).optional
        /// Read only where the sender is an authority.
        let authority = Input.line(
            "authority", .tr("What the body is called"), maximumLength: 120,
            hint: .tr("Only for an authorised body or the regional operator.")
        ).or("")
        let headline = Input.headline(.tr("Headline"))
        let text = Input.body(.tr("Text"), hint: .tr("Everybody who is signed in can read it."))
        let isPublic = Input.box("public")
    }

    static let inputs = Fields()
    let database: Database

    func publish(_ visit: Visit) async throws -> Answer {
        let reader = try await visit.formReader()
        let inputs = Self.inputs
        let (kind, chosen): (Publisher.Kind, UUID?) =
            switch reader[inputs.sender] {
            case .school(let id): (.organisation, id)
            case .body(let kind): (kind, nil)
            case nil: (.organisation, nil)
            }
        var errors = FieldErrors()
        let name = kind == .organisation ? nil : reader.read(inputs.authority, noting: &errors)
        if name == "" { errors[inputs.authority] = visit.tr("Write what the body is called.") }
        let (title, text) = try reader.read(inputs.headline, inputs.text, besides: errors)
        let id = UUID.v7(at: visit.now)
        let school = try await database.transaction { tx -> UUID in
            let right = try PublishingRight(of: visit.viewer, in: tx)
            guard let school = try chosen.map({ id in right.schools.first { $0.id == id } }) ?? visit.school(among: right.schools),
                kind == .organisation || right.isForAuthorities
            else { throw Problem.badRequest }
            let publisher =
                try name.map { try Publisher.authority(kind, $0, in: tx) } ?? Publisher(id: school.id, kind: kind, name: school.name)
            try NewsStory(
                id: id, publisher: publisher, schoolID: school.id, writtenBy: visit.viewer.personID, title: title, text: text,
                publishedAt: visit.now, isWithdrawn: false, isPublic: kind == .organisation && reader.has(inputs.isPublic)
            ).publish(in: tx)
            return school.id
        }
        RecentSchools.shared.forget(school)
        return .seeOther(Routes.address("/notifier/news/{news}", id, query: ["done": 1]))
    }

    func withdraw(_ visit: Visit) async throws -> Answer {
        let id = try visit.uuid("news")
        let school = try await database.transaction { tx -> UUID in
            let (story, isOwn) = try StoryPage.found(id, for: visit.viewer, in: tx)
            guard isOwn else { throw Problem.notFound }
            try NewsStory.withdraw(id, at: visit.now, in: tx)
            return story.schoolID
        }
        RecentSchools.shared.forget(school)
        return .seeOther(Routes.address("/notifier/news/{news}", id))
    }
}
