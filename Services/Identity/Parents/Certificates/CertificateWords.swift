import Events
import Kernel
import Web

// How the keeper's pages and the statement say what Ledger's codes mean.

extension CertificateState {
    func words(_ visit: Visit) -> String {
        switch self {
        case .notIssued: visit.tr("not issued")
        case .issued: visit.tr("issued, not activated")
        case .active: visit.tr("activated")
        }
    }
}

extension CertificateSource {
    func words(_ visit: Visit) -> String {
        switch self {
        case .ledger: visit.tr("entered by staff")
        case .journal: visit.tr("typed by the family")
        case .identity: visit.tr("printed on a statement")
        case .request: visit.tr("in the family's request")
        }
    }
}

extension CertificateRequest {
    func words(since day: String, _ visit: Visit) -> String {
        number.isEmpty
            ? visit.tr("Asks since %@ for a certificate, and has no number.", day)
            : visit.tr("Asks since %@ for the number %@.", day, number)
    }
}

extension CertificateRefusal {
    func words(_ visit: Visit) -> String {
        switch self {
        case .otherRegister: visit.tr("The books have the child in another register. If he has just moved, try again in a minute.")
        case .numberTaken: visit.tr("This number is another child's.")
        case .badNumber: visit.tr("A certificate's number has ten digits.")
        case .hasOtherNumber: visit.tr("The child has another number. Change it on his page first.")
        case .tooOld: visit.tr("The child is eighteen already.")
        case .noRequest: visit.tr("No request waits any more.")
        }
    }
}

extension RegisteredChild.Decision {
    /// Returns the decision as text, such as «Activation, № 4702118635».
    func words(_ visit: Visit) -> String {
        let what =
            switch action {
            case .issue: visit.tr("Issue of the certificate")
            case .activate: visit.tr("Activation")
            case .decline: visit.tr("Refusal of the request")
            case .settle: visit.tr("Choice of the number")
            }
        return number.map { "\(what), №\u{a0}\($0)" } ?? what
    }
}

extension RegisteredChild {
    func tag(_ visit: Visit) -> Tag {
        if decision?.isAnswered == false { return .plain(visit.tr("sent, waits for the books")) }
        if request != nil { return .wait(visit.tr("request waits")) }
        if isAdult(on: visit.today) { return .plain(visit.tr("eighteen already")) }
        return .plain(state.words(visit))
    }

    /// Each disagreeing number once, with where it was found: «4702118635: entered by staff, typed by the family».
    func claimedNumbers(_ visit: Visit) -> [(value: String, title: String)] {
        var seen: Set<String> = []
        return claims.map(\.number).filter { seen.insert($0).inserted }.map { number in
            (number, "\(number): " + claims.filter { $0.number == number }.map { $0.source.words(visit) }.joined(separator: ", "))
        }
    }

    /// Returns one line of text for each conflict about the child's certificate number.
    func dispute(_ visit: Visit) -> [String] {
        claimedNumbers(visit).map(\.title) + (isNumberShared ? [visit.tr("Another child has the number %@ too.", number ?? "")] : [])
    }
}
