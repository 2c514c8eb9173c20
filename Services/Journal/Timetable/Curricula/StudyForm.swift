import Foundation
import Kernel
import Postgres
import Web

/// A pupil's form of study. Being taught at home is not among them: it is a period at home (HM-1), which outranks the form on its days.
enum StudyForm: String, CaseIterable, Sendable {
    case fullTime, partTime, extramural, family

    /// A form from a day until the pupil's next one.
    struct Dated: Sendable {
        let pupil: UUID
        let first: Day
        let form: StudyForm
    }

    /// Returns the forms of one pupil, or for nil of all, the earliest first. A pupil without one studies full-time.
    static func all(of pupil: UUID?, at school: UUID, in tx: borrowing Transaction) throws -> [Dated] {
        try tx.rows(
            """
            select person_id, from_on, form from study_form
            where school_id = \(school) and person_id = coalesce(\(pupil)::uuid, person_id) order by from_on
            """, as: UUID.self, Day.self, String.self
        ).map { Dated(pupil: $0.0, first: $0.1, form: StudyForm(rawValue: $0.2) ?? .fullTime) }
    }

    /// Makes this a pupil's form from a day on, in place of any that was to begin then or later.
    func set(for pupil: UUID, at school: UUID, from day: Day, in tx: borrowing Transaction) throws {
        try tx.execute("delete from study_form where person_id = \(pupil) and school_id = \(school) and from_on >= \(day)")
        guard try (Self.all(of: pupil, at: school, in: tx).last?.form ?? .fullTime) != self else { return }
        try tx.execute("insert into study_form (school_id, person_id, from_on, form) values (\(school), \(pupil), \(day), \(rawValue))")
    }

    func title(_ visit: Visit) -> String {
        switch self {
        case .fullTime: visit.tr("Full-time study")
        case .partTime: visit.tr("Part-time study")
        case .extramural: visit.tr("Extramural study")
        case .family: visit.tr("Family education")
        }
    }
}
