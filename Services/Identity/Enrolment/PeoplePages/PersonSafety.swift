import Events
import Foundation
import Kernel
import Postgres
import Web

/// What whoever looks after somebody sees of his roles, second step and consents.
struct PersonSafety: Sendable, Equatable {
    /// At the reader's schools.
    let roles: [HeldRole]
    let factor: SecondFactor
    let consents: [ConsentLine]
    let deletionDue: Date?
    /// Whether the reader administers one of his schools.
    let mayAppoint: Bool

    static func read(_ personID: UUID, for viewer: UUID, in transaction: borrowing Transaction) throws -> PersonSafety {
        let administered = Set(try SchoolsOf.keeper(viewer, Role.administering, in: transaction))
        let own = administered.union(try SchoolsOf.keeper(viewer, [.curator, .secretary], in: transaction))
        return PersonSafety(
            roles: try HeldRole.of(personID, in: transaction).filter { own.contains($0.schoolID) },
            factor: try SecondFactor.read(of: personID, in: transaction),
            consents: try ConsentsOf.read(personID, among: own, in: transaction),
            deletionDue: try DeletionState.read(personID, in: transaction).open?.dueAt,
            mayAppoint: !administered.isDisjoint(with: try SchoolsOf.person(personID, in: transaction)))
    }

    /// Reads the same of a pupil, who has no roles.
    static func read(ofPupil id: UUID, mayAppoint: Bool, in tx: borrowing Transaction) throws -> PersonSafety {
        PersonSafety(
            roles: [], factor: try SecondFactor.read(of: id, in: tx), consents: try ConsentsOf.read(id, in: tx),
            deletionDue: try DeletionState.read(id, in: tx).open?.dueAt, mayAppoint: mayAppoint)
    }
}

/// The same on the page of a person.
struct PersonSafetyPart: Encodable, Sendable {
    struct Place: Encodable, Sendable {
        let school: String
        let roles: String
    }

    struct Consent: Encodable, Sendable {
        let purpose: String
        let state: String
    }

    let places: [Place]
    let factor: String?
    let endFactor: String?
    let endGuesses: String?
    let consents: [Consent]
    let deletion: String?

    /// Says nothing, for a reader who may know none of it.
    init() {
        places = []
        factor = nil
        endFactor = nil
        endGuesses = nil
        consents = []
        deletion = nil
    }

    init(_ visit: Visit, _ id: UUID, _ safety: PersonSafety, mayHelp: Bool, showsAccess: Bool = true) {
        var names: [String] = []
        for role in safety.roles where !names.contains(role.schoolName) { names.append(role.schoolName) }
        places = names.map { name in
            Place(school: name, roles: visit.roles(safety.roles.filter { $0.schoolName == name }))
        }
        let state: String? = safety.factor.isOn
            ? visit.tr("The second step is switched on.") : safety.factor.isRequired ? visit.tr("The second step is required and not set up yet.") : nil
        factor = showsAccess ? state : nil
        endFactor = safety.factor.isOn && mayHelp ? Routes.address("/identity/people/{person}/second-factor/end", id) : nil
        endGuesses = mayHelp ? Routes.address("/identity/people/{person}/guesses/end", id) : nil
        consents = safety.consents.map { Consent(purpose: $0.label(among: safety.consents, visit), state: visit.tr($0.state.text)) }
        deletion = (showsAccess ? safety.deletionDue : nil).map {
            visit.tr("Asked to be deleted; due %@.", visit.format.date(visit.zone.day(of: $0), thisYear: visit.today.year))
        }
    }
}
