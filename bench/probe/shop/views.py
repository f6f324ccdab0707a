"""Three routes with one planted bug each. As in many real services, most queries come from N+1 lookups."""
import json
from contextlib import nullcontext

from django.conf import settings
from django.core.exceptions import PermissionDenied
from django.db import DatabaseError, IntegrityError, transaction
from django.db.models import F
from django.http import JsonResponse
from django.urls import path

from . import models


def authorize(request, feature):
    customer = models.Customer.objects.get(token=request.headers["X-Token"])
    if customer.suspension_set.exists() or not customer.store.feature_set.filter(name=feature).exists():
        raise PermissionDenied
    return customer


def find_products(request):
    return [models.Product.objects.get(sku=sku) for sku in sorted(json.loads(request.body)["skus"])]


def price(customer, product):
    return product.price_set.get(currency=customer.store.currency).cents


def serialize(customer, products):
    return [{"sku": item.sku, "category": item.category.name, "cents": price(customer, item)} for item in products]


def atomic_if_fixed():
    return transaction.atomic() if settings.FIXED else nullcontext()


def create_order(request):
    customer = authorize(request, "orders")
    with transaction.atomic():
        products = find_products(request)
        total = sum(price(customer, product) for product in products)
        order = models.Order.objects.create(address=customer.address_set.first(), cents=total)
        for product in products:
            order.line_set.create(product=product)
            # Bug: a transaction alone doesn't prevent a lost update.
            product.stock = (F("stock") if settings.FIXED else product.stock) - 1
            product.save(update_fields=["stock"])
        customer.event_set.create(action="ordered")
    items = serialize(customer, [line.product for line in order.line_set.order_by("id")])
    return JsonResponse({"id": order.id, "items": items}, status=201)


def create_wishlist(request):
    customer = authorize(request, "wishlists")
    products = find_products(request)
    try:
        # Bug: a failure leaves a list without its owner, and a retry finds the name taken.
        with atomic_if_fixed():
            wishlist = models.Wishlist.objects.create(name=json.loads(request.body)["name"])
            wishlist.products.add(*products)
            wishlist.membership_set.create(customer=customer)
    except IntegrityError:
        return JsonResponse({"error": "That name is taken."}, status=409)
    return JsonResponse({"id": wishlist.id, "items": serialize(customer, products)}, status=201)


def create_quote(request):
    customer = authorize(request, "quotes")
    items = serialize(customer, find_products(request))
    with atomic_if_fixed():
        quote = customer.quote_set.create(cents=sum(item["cents"] for item in items))
        try:
            quote.email_set.create()
        except DatabaseError:
            # Bug: the response promises an email that was never queued.
            if settings.FIXED:
                raise
    return JsonResponse({"id": quote.id, "items": items, "emailed": True}, status=201)


urlpatterns = [path("orders", create_order), path("wishlists", create_wishlist), path("quotes", create_quote)]
