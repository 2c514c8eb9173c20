import Events
import Foundation
import Web

/// The fields in which a person who is known here gets a role.
enum RoleInputs {
    static let school = Input.identifier("school")
    static let role = Input.line("role", maximumLength: 100)
        .converted(.tr("Choose the role."), read: { Role(rawValue: $0) }, written: { $0.rawValue })
    static let className = Input.raw("class", cutTo: 100)
    static let subject = Input.raw("subject", cutTo: 100)

    static var all: any Inputs { school.and(role, className.conditional, subject.conditional) }
}

/// The fields in which somebody is found by his number and appointed.
enum AppointmentInputs {
    static let number = Input.raw("number", isTrimmed: true, cutTo: 40)
    static let otherSchool = Input.raw("from", isTrimmed: true, cutTo: 200)
    static let className = Input.raw("class", isTrimmed: true, cutTo: 40)

    static var all: any Inputs { number.and(RoleInputs.role, otherSchool.conditional, className.conditional) }
}
