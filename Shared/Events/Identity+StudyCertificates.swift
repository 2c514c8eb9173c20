public import Foundation
public import Kernel

/// A certificate of study (справка об обучении) that a parent ordered is signed, and can be collected at the school.
public struct StudyCertificateReady: Event {
    public static let name = "identity.study-certificate.ready.v1"

    public let certificateID: UUID
    public let schoolID: UUID
    /// The pupil.
    public let personID: UUID
    /// The school's day of `at`.
    public let day: Day
    public let at: Date

    public init(certificateID: UUID, schoolID: UUID, personID: UUID, day: Day, at: Date) {
        self.certificateID = certificateID
        self.schoolID = schoolID
        self.personID = personID
        self.day = day
        self.at = at
    }

    public var aggregate: UUID { certificateID }

    public static var example: StudyCertificateReady {
        StudyCertificateReady(
            certificateID: .derived(from: Example.child, "study certificate"), schoolID: Example.school,
            personID: Example.child, day: Example.day, at: Example.moment)
    }
}
