import Events
import Foundation
import Web

/// The step after an admission or a move: Journal asks for the pupil's subgroups. For the partial `orders/subgroups`.
struct SubgroupStep: Encodable, Sendable {
    /// Journal's page, which stays as a link if Journal has not heard of the pupil yet.
    let address: String
    /// Journal's form for one pupil; nil for several.
    let fragment: String?

    /// Returns nil unless one of the lines has brought a pupil into a class.
    init?(_ lines: [OrderLine]) {
        let placed: [OrderLine] = lines.filter { $0.state == .done && [.enrolment, .otherClass].contains($0.kind) }
        guard let school = placed.first?.schoolID else { return nil }
        self.init(school: school, pupil: placed.count == 1 ? placed[0].personID : nil)
    }

    init(school: UUID, pupil: UUID?) {
        address = Routes.address("/journal/schools/{school}/placement", school, query: ["pupil": pupil])
        fragment = pupil.map {
            Routes.address("/journal/schools/{school}/placement/part", school, query: ["pupil": $0])
        }
    }
}
