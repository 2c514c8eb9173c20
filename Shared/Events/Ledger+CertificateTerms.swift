public import Foundation
public import Kernel

/// What a register pays for one hour of one child in a direction of study (CE-4).
public struct CertificateRate: Codable, Sendable, Equatable {
    /// The directions of programmes, in the order in which pages list them.
    ///
    /// They are strings, so that a new one breaks no consumer.
    public static let directions = ["technical", "science", "arts", "sport", "tourism", "social"]

    public let direction: String
    public let perHour: Money

    public init(direction: String, perHour: Money) {
        self.direction = direction
        self.perHour = perHour
    }
}

/// What the certificates of a register can pay in a financial year (SE-02).
public struct CertificateYearTerms: Codable, Sendable, Equatable {
    public let year: Int
    /// The face value of each certificate, for the whole year.
    public let nominal: Money?
    /// How many programmes of a child the budget pays; nil sets no limit.
    public let programmes: Int?
    /// The most that all certificates together may reserve and pay (CE-13).
    public let cap: Money?
    /// True when families are told that certificates cannot pay (SE-05).
    public let isCapReached: Bool
    public let rates: [CertificateRate]

    public init(
        year: Int, nominal: Money? = nil, programmes: Int? = nil, cap: Money? = nil, isCapReached: Bool = false,
        rates: [CertificateRate] = []
    ) {
        self.year = year
        self.nominal = nominal
        self.programmes = programmes
        self.cap = cap
        self.isCapReached = isCapReached
        self.rates = rates
    }

    /// The rate per person-hour; nil where none is set.
    public func rate(of direction: String) -> Money? { rates.first { $0.direction == direction }?.perHour }
}

/// The terms of a register of certificates: of a municipality, or of a school that has none.
public struct CertificateTermsChanged: VersionedEvent {
    public static let name = "ledger.certificate-terms.changed.v1"

    public let registerID: UUID
    /// Grows with every change of this register's terms; only a higher one applies.
    public let version: Int64
    /// The terms of each year, oldest first.
    public let years: [CertificateYearTerms]
    /// An excerpt of the municipal Regulation (SE-06); may be empty.
    public let regulation: String
    /// Whom families ask (SE-07); may be empty.
    public let contact: String
    public let ended: Bool

    public init(
        registerID: UUID, version: Int64, years: [CertificateYearTerms], regulation: String = "", contact: String = "", ended: Bool = false
    ) {
        self.registerID = registerID
        self.version = version
        self.years = years
        self.regulation = regulation
        self.contact = contact
        self.ended = ended
    }

    public var aggregate: UUID { registerID }

    /// Returns the terms of a year; nil where none are set.
    public func terms(of year: Int) -> CertificateYearTerms? { years.first { $0.year == year } }

    public static var example: CertificateTermsChanged {
        CertificateTermsChanged(
            registerID: Example.school, version: 2,
            years: [
                CertificateYearTerms(
                    year: 2026, nominal: Money(kopecks: 1_000_000), programmes: 2, cap: Money(kopecks: 900_000_000),
                    rates: [CertificateRate(direction: "technical", perHour: Money(kopecks: 12_000))])
            ], regulation: "Сертификат выдаётся детям от 5 до 18 лет.", contact: "Муниципальный опорный центр, будни с 9 до 17")
    }
}

/// The money of one certificate in one year, as it stands on a day. Ledger decides by it, and Journal shows it.
public struct CertificateBalance: Sendable, Equatable {
    public let year: Int
    /// The nominal of the whole year; nil where nobody has set one.
    public let yearly: Money?
    /// This child's face value for the year (D-06), including what is reserved and paid.
    ///
    /// Nil where there is no nominal or certificate.
    public let nominal: Money?
    public let reserved: Money
    public let paid: Money
    /// What a new contract can reserve, if the cap allows. Nothing is left of a past year (CE-12) or after the last day (CE-2).
    public let free: Money
    /// The day on which a programme was chosen, from which the nominal shrinks no more.
    public let chosenOn: Day?
    /// How many programmes the budget pays; nil where nobody has said.
    public let programmes: Int?
    /// When true, a family reads a message instead of these sums (SE-05).
    public let isCapReached: Bool

    /// Computes the balance as of a day; a future year has its full nominal.
    ///
    /// Once a programme is chosen, a higher nominal still reaches the child, and a lower one does not reduce the
    /// balance frozen at his first reservation.
    ///
    /// - Parameter isValid: whether the child has a certificate on that day and in that year.
    public init(own: CertificateYear, terms: CertificateYearTerms?, isValid: Bool = true, on day: Day) {
        let counted = min(own.chosenOn ?? day, day)
        let month = counted.year < own.year ? 1 : counted.year > own.year ? 12 : counted.month
        let used = own.reserved + own.paid
        year = own.year
        yearly = isValid || own.frozen != nil ? own.nominal ?? terms?.nominal : nil
        nominal = [yearly.map { CertificateChanged.left(of: $0, in: month) }, own.frozen].compactMap { $0 }.max().map { max($0, used) }
        reserved = own.reserved
        paid = own.paid
        free = isValid && day.year <= own.year ? (nominal ?? used) - used : .zero
        chosenOn = own.chosenOn
        programmes = own.programmes ?? terms?.programmes
        isCapReached = terms?.isCapReached ?? false
    }

    /// The nominal in each month from that of a day to December, if nothing is chosen (BY-20). Empty when it shrinks no more.
    public func forecast(from day: Day) -> [(month: Int, nominal: Money)] {
        guard let yearly, chosenOn == nil, day.year == year else { return [] }
        return (day.month...12).map { ($0, CertificateChanged.left(of: yearly, in: $0)) }
    }
}
