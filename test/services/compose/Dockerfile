FROM faultline-test-base
COPY shop.mjs /shop.mjs
ENTRYPOINT ["node", "/shop.mjs"]
