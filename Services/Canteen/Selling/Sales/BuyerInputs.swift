import Foundation
import Web

/// The ways in which a till names a buyer.
enum BuyerInputs {
    static let card = Input.raw("card")
    static let person = Input.identifier("person")
    /// A surname, an account number or a pupil code.
    static let search = Input.raw("find")
}
