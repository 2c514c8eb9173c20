import Events
import Foundation
import Kernel
import Web

/// The fields in which a paid service is entered, and its price and terms are changed.
struct CatalogueInputs: Inputs {
    /// The school whose catalogue is shown.
    static let school = Input.identifier("school")

    let title = Input.recorded("title", .tr("What it is called"), maximumLength: OfferService.longestTitle)
    let about = Input.text("about", .tr("What families read about it"), maximumLength: OfferService.longestText)
        .explained(.tr("Say it shorter.")).or("")
    let provider = Input.recorded(
        "provider", .tr("Provided by"), maximumLength: OfferService.longestTitle,
        hint: .tr("The settlement counts each provider by himself."))
    let rhythm = Input.choice("rhythm", .tr("How it is paid"), of: ServiceRhythm.allCases) { rhythm in
        Phrase { $0.words(rhythm) }
    }.explained(.tr("Choose how it is paid."))
    let price = Input.sum("price", .tr("Price"), upTo: OfferService.mostPrice)
    let from = Input.day("from", .tr("Offered from")).explained(.tr("Enter a date."))
    let until = Input.day("until", .tr("Offered to, this day included"), hint: .tr("Empty: without an end."))
        .explained(.tr("Enter a date.")).optional
    let isPaidInHolidays: Input<Bool> = Input<Bool>.choice(
        "holidays", .tr("A month without school days"),
        among: [("free", false, .tr("is not charged")), ("paid", true, .tr("is charged too"))]
    ).or(false)
    let places = Input.whole(
        "places", .tr("Places"), in: 1...OfferService.mostPlaces, hint: .tr("Empty: as many as want.")
    ).explained(.tr("Write a number above zero, or leave the field empty.")).optional
    let audience = Input.raw(
        "audience", .tr("Grades and classes"), hint: .tr("For example 1–4, 7Б. Empty: the whole school.")
    ).or("")

    var ofTerms: any Inputs { about.and(until, isPaidInHolidays, places, audience) }
}
