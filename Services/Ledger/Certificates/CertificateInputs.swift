import Kernel
import Web

/// The fields in which a certificate is entered, and a school's cap is noted.
struct CertificateInputs: Inputs {
    /// The year that the page shows.
    static let shownYear = Input.whole("year", in: Int.counts)
    /// Any number is read, so that a wrong year is refused and not taken for a missing one.
    static let yearOfCap = Input.whole("year", in: Int.min...Int.max)
    static let isCapReached = Input.choice("reached", among: [("true", true, nil), ("false", false, nil)])

    let account = Input.accountCode("account")
    let year = Input.whole("year", .tr("Year"), in: 2000...2100).explained(.tr("Write a year."))
    let number = Input.recorded("number", .tr("Certificate number"), maximumLength: GrantSubsidy.longestText)
    let nominal = Input.sum("nominal", .tr("Value for the whole year"), in: Money.zero...EnterCertificate.most)
        .explained(Phrase { $0.tr("Write a sum from 0 to %@.", $0.money(EnterCertificate.most)) })
    let programmes = Input.whole(
        "programmes", .tr("Programmes paid by the budget"), in: 0...EnterCertificate.mostProgrammes
    ).explained(.tr("Write a number from 0 to %@.", EnterCertificate.mostProgrammes)).or(0)

    /// Returns the field for the day on which a programme was chosen, which must lie in `year`.
    func chosenOn(in year: Int?) -> Input<Day?> {
        let error = Phrase.tr("Write a day of the certificate's year.")
        return Input.day("chosen_on", .tr("A certified programme was chosen on"))
            .checked(error) { day, _ in day.year == year }.explained(error).optional
    }

    var ofEntry: any Inputs { and(chosenOn(in: nil)) }
}
