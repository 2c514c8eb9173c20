import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// What audiences are called: «Parents, pupils: 7 «А», 7 «Б»».
struct AudienceNames: Sendable {
    private let classes: [UUID: ClassName]
    /// Every group's title, for clubs and courses.
    private let groups: [UUID: String]

    init(of audiences: Set<Audience>, in tx: borrowing Transaction) throws {
        try self.init(at: AudiencePlaces(of: audiences, in: tx), in: tx)
    }

    init(at places: AudiencePlaces, in tx: borrowing Transaction) throws {
        let whole = places.groups.values.filter { $0.kind == .wholeClass }.map(\.id)
        classes = Dictionary(try Directory.classes(whole, in: tx).map { ($0.id, $0.name) }, uniquingKeysWith: { $1 })
        groups = places.groups.mapValues(\.title)
    }

    /// Returns the name of the audience's class or group; nil for a whole school.
    func place(of audience: Audience) -> String? { classes[audience.place]?.text ?? groups[audience.place].map { "«\($0)»" } }

    /// Returns an audience's name, such as «Parents, 7 «Б»»; for a whole school, only the kind of people.
    func name(of audience: Audience, _ visit: Visit) -> String {
        [visit.name(of: audience.people), place(of: audience)].compactMap(\.self).joined(separator: ", ")
    }

    func line(_ audiences: Set<Audience>, _ visit: Visit) -> String {
        let people = Audience.People.allCases.filter { kind in audiences.contains { $0.people == kind } }.map(visit.name(of:))
        let places = Set(audiences.map(\.place)).compactMap { classes[$0] }.sorted().map(\.text)
        let all = people.enumerated().map { $0 == 0 ? $1 : $1.prefix(1).lowercased() + $1.dropFirst() }.joined(separator: ", ")
        return places.isEmpty ? all : "\(all): \(places.joined(separator: ", "))"
    }
}

extension Visit {
    /// Returns the translated name of a kind of addressees.
    func name(of people: Audience.People) -> String {
        switch people {
        case .guardians: tr("Parents")
        case .pupils: tr("Pupils")
        case .classTeachers: tr("Class teachers")
        case .subjectTeachers: tr("Subject teachers")
        case .staff: tr("Administration and other staff")
        case .teachers: tr("Teachers")
        case .administration: tr("Administration")
        case .specialists: tr("Specialists")
        case .colleagues: tr("Colleagues")
        }
    }
}
